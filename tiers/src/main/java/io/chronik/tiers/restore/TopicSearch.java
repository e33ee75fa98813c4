package io.chronik.tiers.restore;

import io.chronik.metadata.TopicImage;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.PointId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Finds the backup point from which a topic is restored. Blocks on the store.
final class TopicSearch {
    private TopicSearch() {}

    /// The newest point that has the topic. For a time, it is the oldest point that has all records up to that time,
    /// because later ones may have lost records to retention and compaction, or belong to a new topic of that name.
    static Optional<BackupPoint> find(BackupPoints points, String name, long timeMs) {
        List<PointId> ids = points.list();
        List<PointId> earlier = ids.stream().filter(id -> id.timeMs() < timeMs).toList();
        BackupPoint best = null;
        for (PointId id : ids) {
            if (id.timeMs() < timeMs) continue;
            Optional<BackupPoint> read = read(points, id);
            if (read.isEmpty()) continue;
            BackupPoint point = read.get();
            Optional<TopicImage> topic = point.image().topic(name);
            if (topic.isEmpty()
                    || (best != null && best.image().topic(topic.get().id()).isEmpty())) break;
            best = point;
            if (isComplete(point, topic.get(), timeMs)) break;
        }
        if (best != null && isSameTopic(best, name, earlier, points)) return Optional.of(best);
        for (PointId id : earlier.reversed()) {
            Optional<BackupPoint> point =
                    read(points, id).filter(found -> found.image().topic(name).isPresent());
            if (point.isPresent()) return point;
        }
        return Optional.ofNullable(best);
    }

    /// False if the name belonged to another topic in the last point before the time.
    private static boolean isSameTopic(BackupPoint later, String name, List<PointId> earlier, BackupPoints points) {
        return earlier.isEmpty()
                || read(points, earlier.getLast())
                        .flatMap(point -> point.image().topic(name))
                        .map(topic -> later.image().topic(topic.id()).isPresent())
                        .orElse(true);
    }

    private static boolean isComplete(BackupPoint point, TopicImage topic, long timeMs) {
        return IntStream.range(0, topic.partitions().size())
                .allMatch(index -> point.completeMs(topic.id(), index) >= timeMs);
    }

    /// Empty if its cluster has deleted the point since it was listed. A topic needs no secrets, and so no key.
    private static Optional<BackupPoint> read(BackupPoints points, PointId id) {
        try {
            return Optional.of(points.read(id, null));
        } catch (StoreFailure e) {
            if (e.kind() == StoreFailure.Kind.NO_SUCH_OBJECT) return Optional.empty();
            throw e;
        }
    }
}
