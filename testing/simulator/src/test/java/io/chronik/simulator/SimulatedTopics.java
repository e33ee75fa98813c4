package io.chronik.simulator;

import io.chronik.log.TestSettings;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.SegmentSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.TrashedTopic;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.partitions.TopicSettingsSource;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.links.SimulatedLink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.Utils;

/// The partitions of a simulated cluster, by index. First come the single-partition topics that clients write to,
/// then the partitions of `__consumer_offsets` if the seed has groups, then those of `__transaction_state` if it
/// has transactions, and last those of `__share_group_state` and of the dead-letter topic if it has a queue. Sizes
/// are a thousandth of the configured ones, so that segments roll.
///
/// In a seed that adds a partition, clients write to only one topic, which gets its second partition during the run.
public final class SimulatedTopics implements TopicSettingsSource {
    public static final String SEGMENT_BYTES = "segment.bytes";
    public static final String DEAD_LETTERS = "dlq.simulated";

    /// The index of the partition that a seed may add.
    public static final int ADDED = 1;

    static final String MIN_IN_SYNC = "min.insync.replicas";
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();
    private static final PartitionImage PURGED =
            new PartitionImage(List.of(), List.of(), PartitionImage.NO_LEADER, 0, 0);
    private static final int SCALE = 1_024;
    private static final int NO_NODE = -1;
    private static final int COORDINATORS_REPLICAS = 3;

    /// Smaller ones belong to the clients that are only idempotent.
    private static final int FIRST_PRODUCER_ID = 1_000;

    /// As much as a coordinator makes room for when it loads.
    private static final int COORDINATORS_MESSAGE_BYTES = 16 << 10;

    private final int segmentBytes;
    private final int dataCount;
    private final boolean addsPartition;
    private final OfCoordinator offsets;
    private final OfCoordinator state;

    /// The topics behind the data partitions, in the order of their indexes.
    private final List<OfCoordinator> others = new ArrayList<>();

    private final List<Command> bootstrap = new ArrayList<>();
    private final boolean raisesEpochs;
    private final TopicIdPartition[] ids;

    /// Asked for again and again: those of the image that was asked for last.
    private final Map<Setting, Integer> numbers = new HashMap<>();

    private int mirrorCount;
    private Adjustment adjustment = (_, _, plain) -> plain;
    private UnaryOperator<LogSettings> ofCoordinators = UnaryOperator.identity();
    private ClusterImage settingsOf = ClusterImage.EMPTY;

    /// Changes the settings of a topic that clients write to.
    public interface Adjustment {
        LogSettings apply(ClusterImage image, int index, LogSettings plain);
    }

    private record Setting(String topic, String name) {}

    /// A topic that only nodes write to: `count` is 0 where there is none. Nothing else depends on its `chance`.
    record OfCoordinator(String name, Uuid id, int count, SeededRandom chance) {
        static OfCoordinator offsets(int count, SeededRandom chance) {
            return new OfCoordinator(Topic.GROUP_METADATA_TOPIC_NAME, new Uuid(8, 0), count, chance);
        }

        static OfCoordinator transactions(int count, SeededRandom chance) {
            return new OfCoordinator(Topic.TRANSACTION_STATE_TOPIC_NAME, new Uuid(9, 0), count, chance);
        }

        static List<OfCoordinator> queue(SeededRandom chance) {
            return List.of(
                    new OfCoordinator(
                            Topic.SHARE_GROUP_STATE_TOPIC_NAME, new Uuid(10, 0), chance.percent(80) ? 1 : 2, chance),
                    new OfCoordinator(DEAD_LETTERS, new Uuid(11, 0), 1, chance));
        }
    }

    SimulatedTopics(
            SeededRandom chance,
            int nodeCount,
            IntSupplier dataCounts,
            boolean addsPartition,
            OfCoordinator offsets,
            OfCoordinator state,
            List<OfCoordinator> ofQueue) {
        this.segmentBytes = (int) chance.between(1_600, 8_000);
        this.addsPartition = addsPartition;
        this.dataCount = addsPartition ? ADDED + 1 : dataCounts.getAsInt();
        this.offsets = offsets;
        this.state = state;
        others.addAll(List.of(offsets, state));
        others.addAll(ofQueue);
        List<TopicIdPartition> all = new ArrayList<>();
        int topicCount = addsPartition ? 1 : dataCount;
        for (int i = 0; i < topicCount; i++) all.add(new TopicIdPartition(new Uuid(7, i), 0, "topic-" + i));
        if (addsPartition)
            all.add(new TopicIdPartition(
                    all.getFirst().topicId(), 1, all.getFirst().topic()));
        for (OfCoordinator topic : others) {
            for (int i = 0; i < topic.count; i++) all.add(new TopicIdPartition(topic.id, i, topic.name));
        }
        this.ids = all.toArray(TopicIdPartition[]::new);
        for (int i = 0; i < topicCount; i++) {
            int replicaCount = chance.percent(80) ? 3 : (int) chance.between(1, nodeCount);
            List<Integer> replicas = replicas(chance, nodeCount, replicaCount);
            int minInSync = chance.percent(80) ? Math.min(2, replicas.size()) : 1;
            bootstrap.add(create(i, List.of(replicas), minInSync));
        }
        for (OfCoordinator topic : others) create(topic, nodeCount);
        this.raisesEpochs = state.count > 0 && state.chance.percent(85);
        if (state.count == 0) return;
        bootstrap.add(new Command.AllocateProducerIds(NO_NODE, NO_NODE, FIRST_PRODUCER_ID));
        if (!raisesEpochs) {
            bootstrap.add(new Command.SetFeature(FeatureUpdates.TRANSACTIONS, (short) state.chance.below(2)));
        }
    }

    private void create(OfCoordinator topic, int nodeCount) {
        if (topic.count == 0) return;
        int firstIndex = index(new TopicIdPartition(topic.id, 0, topic.name));
        List<List<Integer>> replicas = new ArrayList<>();
        // The controller gives them as many by itself, in its own time: perhaps when all has to be settled.
        for (int i = 0; i < topic.count; i++) replicas.add(replicas(topic.chance, nodeCount, COORDINATORS_REPLICAS));
        bootstrap.add(create(firstIndex, replicas, topic.chance.percent(80) ? 2 : 1));
    }

    private static List<Integer> replicas(SeededRandom chance, int nodeCount, int count) {
        List<Integer> replicas = new ArrayList<>();
        int first = chance.below(nodeCount);
        for (int r = 0; r < count; r++) replicas.add(1 + (first + r) % nodeCount);
        return replicas;
    }

    private Command create(int index, List<List<Integer>> replicas, int minInSync) {
        List<PartitionImage> nobodyLeads = replicas.stream()
                .map(of -> new PartitionImage(of, of, PartitionImage.NO_LEADER, 0, 0))
                .toList();
        int least = replicas.stream().mapToInt(List::size).min().orElseThrow();
        Map<String, String> configs =
                Map.of(SEGMENT_BYTES, segmentBytes(0), MIN_IN_SYNC, Integer.toString(Math.min(least, minInSync)));
        return new Command.CreateTopic(name(index), id(index).topicId(), nobodyLeads, new TreeMap<>(configs));
    }

    /// The configured value after so many changes of it.
    public String segmentBytes(int changes) {
        return Integer.toString(SCALE * (segmentBytes + 100 * changes));
    }

    /// Makes the first topics the mirrors of a link.
    void mirrorFirst(int count) {
        mirrorCount = count;
        bootstrap.addAll(1, SimulatedLink.bootstrap(List.of(ids).subList(0, count)));
    }

    /// Before the nodes start. It applies after the earlier adjustments.
    public void adjustSettings(Adjustment next) {
        Adjustment earlier = adjustment;
        adjustment = (image, index, plain) -> next.apply(image, index, earlier.apply(image, index, plain));
    }

    /// The same for `__consumer_offsets` and `__transaction_state`.
    public void adjustCoordinatorSettings(UnaryOperator<LogSettings> next) {
        ofCoordinators = next;
    }

    /// Makes the first topic start with compaction.
    void compactFirst() {
        var configs = new TreeMap<>(Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, "compact,delete"));
        bootstrap.add(
                new Command.SetConfig(new ConfigResource(ConfigResource.Type.TOPIC, name(0)), configs, List.of()));
    }

    public boolean isCompacted(ClusterImage image, int index) {
        return image.configOf(new ConfigResource(
                        ConfigResource.Type.TOPIC, id(image, index).topic()))
                .getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "")
                .contains("compact");
    }

    /// Also after its promotion.
    public boolean isMirror(int index) {
        return index < mirrorCount;
    }

    /// What the metadata begins with.
    List<Command> bootstrap() {
        return bootstrap;
    }

    /// Of all partitions.
    public int count() {
        return ids.length;
    }

    /// Of those that clients write to, which come first.
    public int dataCount() {
        return dataCount;
    }

    public int offsetsCount() {
        return offsets.count;
    }

    public int stateCount() {
        return state.count;
    }

    /// Whether transactions may have an epoch each (KIP-890).
    public boolean raisesEpochs() {
        return raisesEpochs;
    }

    public boolean hasCoordinators() {
        return count() > dataCount;
    }

    /// The partition of `__consumer_offsets` that has `group`.
    public int indexOfGroup(String group) {
        return dataCount + Utils.abs(group.hashCode()) % offsets.count;
    }

    /// Whether it is one of `__transaction_state`.
    public boolean isState(int index) {
        return ids[index].topicId().equals(state.id);
    }

    public boolean isData(int index) {
        return index < dataCount;
    }

    public String name(int index) {
        return ids[index].topic();
    }

    /// In its topic.
    public int number(int index) {
        return ids[index].partition();
    }

    public TopicIdPartition id(int index) {
        return ids[index];
    }

    public int index(TopicIdPartition id) {
        int firstIndex = dataCount;
        for (OfCoordinator topic : others) {
            if (id.topicId().equals(topic.id)) return firstIndex + id.partition();
            firstIndex += topic.count;
        }
        return (int) id.topicId().getLeastSignificantBits() + id.partition();
    }

    public PartitionImage partition(ClusterImage image, int index) {
        Uuid id = image.trash().currentId(ids[index].topicId());
        return image.topic(id)
                .map(TopicImage::partitions)
                .or(() -> image.trash().topic(id).map(TrashedTopic::partitions))
                .filter(partitions -> number(index) < partitions.size())
                .map(partitions -> partitions.get(number(index)))
                .orElse(PURGED);
    }

    /// The partition's id and name in `image`, which differ from the first after a restore under another name.
    public TopicIdPartition id(ClusterImage image, int index) {
        Uuid id = image.trash().currentId(ids[index].topicId());
        if (id.equals(ids[index].topicId())) return ids[index];
        String name = image.topic(id)
                .map(TopicImage::name)
                .orElseGet(() -> image.trash().topic(id).orElseThrow().name());
        return new TopicIdPartition(id, number(index), name);
    }

    /// False until it is added, while its topic is in the trash, and once it is purged.
    public boolean exists(ClusterImage image, int index) {
        return image.topic(id(image, index).topicId())
                .filter(topic -> number(index) < topic.partitions().size())
                .isPresent();
    }

    /// Whether the partition is added during the run.
    public boolean isAdded(int index) {
        return addsPartition && index == ADDED;
    }

    /// Whether it has yet to be added.
    public boolean isAwaited(ClusterImage image, int index) {
        return isAdded(index) && !exists(image, index);
    }

    public int minInSync(ClusterImage image, int index) {
        return minInSyncReplicas(image, id(image, index).topic());
    }

    @Override
    public int minInSyncReplicas(ClusterImage image, String topic) {
        return number(image, topic, MIN_IN_SYNC);
    }

    @SuppressWarnings("ReferenceEquality") // What did not change is shared.
    private int number(ClusterImage image, String topic, String setting) {
        if (image != settingsOf) numbers.clear();
        settingsOf = image;
        return numbers.computeIfAbsent(new Setting(topic, setting), _ -> {
            EffectiveConfig effective = new EffectiveConfig(CATALOG, image, NO_NODE, Map.of());
            return Integer.parseInt(effective.topicValue(topic, setting).orElseThrow());
        });
    }

    @Override
    public LogSettings logSettings(ClusterImage image, String topic) {
        // Only a compacted mirror may end in a gap.
        boolean compacted = IntStream.range(0, mirrorCount).anyMatch(index -> topic.equals(name(index)));
        LogSettings d = compacted ? TestSettings.compacted(segmentBytes) : LogSettings.defaults();
        SegmentSettings segment = d.segment();
        int segmentBytes = number(image, topic, SEGMENT_BYTES) / SCALE;
        boolean ofCoordinator = Topic.isInternal(topic);
        LogSettings plain = d.withSegment(
                        new SegmentSettings(segmentBytes, segment.indexBytes(), 200, segment.ms(), segment.jitterMs()))
                .withMessage(ofCoordinator ? d.message().withMaxBytes(COORDINATORS_MESSAGE_BYTES) : d.message());
        for (int index = 0; index < dataCount; index++) {
            if (topic.equals(id(image, index).topic())) return adjustment.apply(image, index, plain);
        }
        return topic.equals(offsets.name) || topic.equals(state.name) ? ofCoordinators.apply(plain) : plain;
    }
}
