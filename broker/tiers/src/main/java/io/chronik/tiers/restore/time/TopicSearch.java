package io.chronik.tiers.restore.time;

import io.chronik.metadata.TopicDeletion;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.TrashImage;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.PartitionKey;
import io.chronik.tiers.backup.point.PointId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/// Finds the backup points from which a topic is restored. Blocks on the store.
public final class TopicSearch {
    private TopicSearch() {}

    /// @param points oldest first: from the last one before the time, if that has the topic, to the first one that
    ///     has all its records up to the time, or else the last one that has it
    /// @param isNameReused whether a later point has another topic of the name
    public record Found(Uuid topicId, List<BackupPoint> points, boolean isNameReused) {}

    /// Finds the topic that had the name at `timeMs`, or else the last one before, or the first one after.
    public static Optional<Found> find(BackupPoints store, String name, long timeMs) {
        List<PointId> ids = store.list();
        int next = ids.size();
        while (next > 0 && ids.get(next - 1).timeMs() > timeMs) next--;
        List<PointId> earlier = ids.subList(0, next).reversed();
        List<PointId> later = ids.subList(next, ids.size());
        Optional<BackupPoint> after = readLater(store, later).findFirst();
        Optional<BackupPoint> first = read(store, earlier).findFirst().filter(point -> has(point, name));
        Optional<Uuid> laterId =
                after.flatMap(point -> point.image().topic(name)).map(TopicImage::id);
        if (laterId.isPresent()
                && (first.isEmpty() || wasReplaced(idOf(first.get(), name), laterId.get(), after.get(), timeMs))) {
            rejectPredecessor(after.get().image().trash(), name, laterId.get(), timeMs);
            return Optional.of(
                    new Found(laterId.get(), extend(List.of(), readLater(store, later), laterId.get(), timeMs), false));
        }
        return first.or(() ->
                        read(store, earlier).filter(point -> has(point, name)).findFirst())
                .map(point -> {
                    Uuid id = idOf(point, name);
                    // A restored cluster has the same topic ids, and gives the later offsets to other records.
                    Stream<BackupPoint> same = readLater(store, later)
                            .takeWhile(other -> other.clusterId().equals(point.clusterId()));
                    return new Found(
                            id,
                            extend(List.of(point), same, id, timeMs),
                            !laterId.orElse(id).equals(id));
                });
    }

    /// The topic `id` got its name only after the time if another topic of that name was deleted since.
    private static void rejectPredecessor(TrashImage trash, String name, Uuid id, long timeMs) {
        trash.deletionsNamed(name).stream()
                .filter(deletion -> deletion.deletedMs() > timeMs)
                .min(Comparator.comparingLong(TopicDeletion::deletedMs))
                .filter(deletion -> !trash.currentId(deletion.topicId()).equals(id))
                .ifPresent(deletion -> {
                    throw new UnknownTopicOrPartitionException("The topic that was called " + name
                            + " then was deleted before a backup point had it. If it is still in the trash: chronik topic restore "
                            + name + " --id " + deletion.topicId() + " --as NAME");
                });
    }

    private static boolean wasReplaced(Uuid id, Uuid laterId, BackupPoint later, long timeMs) {
        TrashImage trash = later.image().trash();
        List<TopicDeletion> deletions = trash.deletionsOf(trash.currentId(id));
        return !id.equals(laterId)
                && !deletions.isEmpty()
                && deletions.getLast().deletedMs() <= timeMs;
    }

    private static List<BackupPoint> extend(List<BackupPoint> start, Stream<BackupPoint> later, Uuid id, long timeMs) {
        List<BackupPoint> points = new ArrayList<>(start);
        for (Iterator<BackupPoint> each = later.iterator(); each.hasNext(); ) {
            BackupPoint point = each.next();
            Optional<TopicImage> topic = point.image().topic(id);
            if (topic.isEmpty()) break;
            points.add(point);
            if (PartitionKey.of(topic.get()).stream().allMatch(key -> point.completeMs(id, key.index()) >= timeMs))
                break;
        }
        return points;
    }

    private static boolean has(BackupPoint point, String name) {
        return point.image().topic(name).isPresent();
    }

    private static Uuid idOf(BackupPoint point, String name) {
        return point.image().topic(name).orElseThrow().id();
    }

    /// A damaged one must not keep a topic from being restored from the point before it.
    private static Stream<BackupPoint> readLater(BackupPoints store, List<PointId> ids) {
        return ids.stream().flatMap(id -> store.findIntact(id).stream());
    }

    /// Reads on demand, and skips points that were deleted since the listing. A topic needs no secrets, and so no key.
    private static Stream<BackupPoint> read(BackupPoints store, List<PointId> ids) {
        return ids.stream().flatMap(id -> store.find(id, null).stream());
    }
}
