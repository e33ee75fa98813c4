package io.chronik.simulator.queues.model;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedTopics;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.coordinator.share.ShareCoordinatorRecordSerde;
import org.apache.kafka.coordinator.share.generated.ShareSnapshotKey;
import org.apache.kafka.coordinator.share.generated.ShareSnapshotValue;

/// Checks what nodes commit to the dead-letter topic and to `__share_group_state`.
public final class WrittenTopics {
    /// The share coordinator's setting.
    public static final int UPDATES_PER_SNAPSHOT = 10;

    /// A window is exceeded by less than one batch of a producer.
    private static final int MAX_BATCH_RECORDS = 3;

    private static final String DEAD_LETTER_HEADER = "__dlq.errors.";
    private static final ShareCoordinatorRecordSerde SERDE = new ShareCoordinatorRecordSerde();

    private final Cluster cluster;
    private final List<Generations> partitions;
    private final RuleHistory.Span rules;
    private final Verdicts verdicts;
    private final RedriveOracle redrives;
    private final Set<Situation> seen;

    WrittenTopics(
            Cluster cluster,
            List<Generations> partitions,
            RuleHistory.Span rules,
            Verdicts verdicts,
            RedriveOracle redrives,
            Set<Situation> seen) {
        this.cluster = cluster;
        this.partitions = partitions;
        this.rules = rules;
        this.verdicts = verdicts;
        this.redrives = redrives;
        this.seen = seen;
    }

    void onCommitted(int partition, RecordBatch batch) {
        if (isStateTopic(partition)) batch.forEach(this::onState);
        else if (cluster.topics().name(partition).equals(SimulatedTopics.DEAD_LETTERS))
            batch.forEach(letter -> onDeadLetter(letter.offset(), Content.of(letter)));
    }

    private void onDeadLetter(long letterOffset, Content letter) {
        String topic = letter.headers().get(DEAD_LETTER_HEADER + "topic");
        long offset = Long.parseLong(Objects.requireNonNull(letter.headers().get(DEAD_LETTER_HEADER + "offset")));
        int number = Integer.parseInt(Objects.requireNonNull(letter.headers().get(DEAD_LETTER_HEADER + "partition")));
        // A letter does not say of which generation it is.
        List<ModelRecord> lives = IntStream.range(0, partitions.size())
                .filter(i -> cluster.topics().name(i).equals(topic)
                        && cluster.topics().number(i) == number)
                .boxed()
                .flatMap(i -> partitions.get(i).at(offset).stream())
                .toList();
        check(!lives.isEmpty(), "Q3: a dead letter of no record: %s", letter);
        List<ModelRecord> failed = lives.stream().filter(verdicts::hasFailed).toList();
        check(!failed.isEmpty(), "Q3: a dead letter of a record that has not failed: %s", lives);
        ModelRecord record = failed.getLast();
        check(
                record.content.isCopiedIn(letter) || verdicts.isDeleted(record),
                "Q3: %s is no copy of %s",
                letter,
                record);
        failed.forEach(life -> life.deadLettered = true);
        redrives.onDeadLetter(record, letterOffset, letter);
        seen.add(Situation.DEAD_LETTER);
    }

    /// Each unfinished record can have a range of its own, and separates two finished ones.
    private void onState(Record record) {
        var decoded = SERDE.deserialize(record.key(), record.value());
        var value = decoded.value();
        if (value == null || !(value.message() instanceof ShareSnapshotValue snapshot)) return;
        int maxRanges = 2 * (rules.most(GroupRules::window) + MAX_BATCH_RECORDS) + 1;
        check(snapshot.stateBatches().size() <= maxRanges, "Q10: more than %d ranges: %s", maxRanges, snapshot);
        ShareSnapshotKey key = (ShareSnapshotKey) decoded.key();
        partitions
                .get(cluster.topics().index(new TopicIdPartition(key.topicId(), key.partition(), "")))
                .onSnapshot(snapshot.stateEpoch(), snapshot.startOffset(), verdicts.deadFetchCount());
    }

    /// Whether each partition of the state topic has little more than the last snapshot of each share partition
    /// and the updates since.
    boolean isPruned() {
        for (int index = 0; index < cluster.topics().count(); index++) {
            if (!isStateTopic(index)) continue;
            long startOffset = cluster.oracle().startOffset(index);
            long keptCount = cluster.oracle().committedEndOffset(index) - startOffset;
            if (keptCount > 2L * partitions.size() * (UPDATES_PER_SNAPSHOT + 1)) return false;
            if (startOffset > 0) seen.add(Situation.STATE_TOPIC_PRUNED);
        }
        return true;
    }

    private boolean isStateTopic(int partition) {
        return cluster.topics().name(partition).equals(Topic.SHARE_GROUP_STATE_TOPIC_NAME);
    }
}
