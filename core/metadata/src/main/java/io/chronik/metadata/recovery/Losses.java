package io.chronik.metadata.recovery;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/// The recorded losses, for as long as their topics exist. Immutable.
///
/// @param byTopic by topic id and partition, oldest first
public record Losses(PMap<Uuid, PMap<Integer, List<Loss>>> byTopic) {
    public static final Losses NONE = new Losses(TreePMap.empty());

    /// The limit for each partition and cause. The oldest that is kept stands for those before it, so a follower may
    /// read more again than it had to. All nodes must use the same number.
    static final int MAX_KEPT = 8;

    public List<Loss> of(Uuid topicId, int partition) {
        return partitionsOf(topicId).getOrDefault(partition, List.of());
    }

    public List<Loss> ofCluster() {
        return of(Uuid.ZERO_UUID, -1);
    }

    /// How many there have been, including those that are no longer kept.
    public static int count(List<Loss> ofOnePartition) {
        return ofOnePartition.isEmpty() ? 0 : ofOnePartition.getLast().number();
    }

    /// The losses, in the same order on every node.
    public Stream<Loss> all() {
        return byTopic.values().stream()
                .flatMap(topic -> topic.values().stream())
                .flatMap(List::stream);
    }

    /// Replaces a loss of the same number.
    public Losses with(Loss loss) {
        List<Loss> kept = new ArrayList<>(of(loss.topicId(), loss.partition()));
        kept.removeIf(other -> other.number() == loss.number());
        kept.add(loss);
        kept.sort(Comparator.comparingInt(Loss::number));
        List<Loss> alike =
                kept.stream().filter(other -> other.cause() == loss.cause()).toList();
        if (alike.size() > MAX_KEPT) {
            kept.set(kept.indexOf(alike.get(1)), alike.get(1).absorbing(alike.get(0), loss.timeMs()));
            kept.remove(alike.get(0));
        }
        return new Losses(
                byTopic.plus(loss.topicId(), partitionsOf(loss.topicId()).plus(loss.partition(), List.copyOf(kept))));
    }

    public Losses withoutTopic(Uuid topicId) {
        return byTopic.containsKey(topicId) ? new Losses(byTopic.minus(topicId)) : this;
    }

    /// The losses for a topic that is restored under another id.
    public Losses moved(Uuid topicId, Uuid newId) {
        Losses moved = withoutTopic(topicId);
        for (List<Loss> ofPartition : partitionsOf(topicId).values()) {
            for (Loss loss : ofPartition) moved = moved.with(loss.in(newId));
        }
        return moved;
    }

    private PMap<Integer, List<Loss>> partitionsOf(Uuid topicId) {
        return byTopic.getOrDefault(topicId, TreePMap.empty());
    }
}
