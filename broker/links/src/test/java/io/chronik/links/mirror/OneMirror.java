package io.chronik.links.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.base.Lane;
import io.chronik.log.ManualSyncer;
import io.chronik.log.PartitionLog;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.config.LogSettings;
import io.chronik.log.producer.CommittedReader;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.replication.Assignment;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionPeers;
import io.chronik.replication.append.Acks;
import io.chronik.replication.append.AppendOutcome;
import io.chronik.replication.fetch.FetchPoint;
import io.chronik.replication.isr.IsrProposal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// The only replica of a mirror, on a simulated disk, with the [PartitionMirror] that copies `source` into it.
final class OneMirror {
    static final Uuid SOURCE_TOPIC_ID = new Uuid(1, 2);
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final int MAX_STEPS = 200;

    final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));
    private final TestLane lane = new TestLane();
    private final ScriptedSource source;
    private final LogSettings settings;
    private final TopicIdPartition id;
    private ManualSyncer syncer = new ManualSyncer();
    private int leaderEpoch;
    private @Nullable String link = "old-kafka";
    Partition partition;
    PartitionMirror mirror;

    OneMirror(ScriptedSource source, LogSettings settings) {
        this(source, settings, "orders");
    }

    OneMirror(ScriptedSource source, LogSettings settings, String topic) {
        this.source = source;
        this.settings = settings;
        this.id = new TopicIdPartition(TestLogs.ID.topicId(), TestLogs.ID.partition(), topic);
        this.partition = open();
        this.mirror = new PartitionMirror(
                partition.mirror(),
                leaderEpoch,
                SOURCE_TOPIC_ID,
                offset -> partition.mirror().onSourceStart(offset, leaderEpoch));
    }

    private Partition open() {
        Partition opened = openUnassigned(0);
        opened.assign(assignment());
        return opened;
    }

    /// Kills the process, and opens the replica again as it is before the metadata has reached it.
    void restartUnassigned() {
        long highWatermark = partition.view().highWatermark();
        disk.kill();
        syncer = new ManualSyncer();
        lane.events.clear();
        partition = openUnassigned(highWatermark);
    }

    private Partition openUnassigned(long highWatermark) {
        try {
            logs.begin();
            PartitionLog log = logs.open(id, settings);
            return new Partition(id, 1, lane, () -> NOW_MS, log, syncer, new NoPeers(), 1, 1_000, highWatermark);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Assignment assignment() {
        return new Assignment(List.of(1), List.of(1), 1, leaderEpoch, leaderEpoch, -1, link, 0, false, true);
    }

    /// Kills the process, and leads again with nothing but the segment files and the start offset.
    void restartWithoutIndexes() {
        disk.kill();
        for (String name : disk.list(logs.directory())) {
            if (!name.endsWith(".log") && !name.contains("start"))
                disk.remove(logs.directory().resolve(name));
        }
        leaderEpoch++;
        syncer = new ManualSyncer();
        lane.events.clear();
        partition = open();
        mirror = new PartitionMirror(
                partition.mirror(),
                leaderEpoch,
                SOURCE_TOPIC_ID,
                offset -> partition.mirror().onSourceStart(offset, leaderEpoch));
        settle();
    }

    /// The metadata says so. The replica knows after [#restartWithoutIndexes].
    void promoteWhileDown() {
        link = null;
    }

    void promote() {
        link = null;
        partition.assign(assignment());
        settle();
    }

    /// Performs steps until the mirror has caught up or has stopped, or for long enough to see that it does neither.
    MirrorStep run() {
        MirrorStep step = mirror.next();
        for (int i = 0; i < MAX_STEPS; i++) {
            boolean atEnd = step.equals(new MirrorStep.Fetch(source.endOffset));
            step = perform(step);
            settle();
            if (step instanceof MirrorStep.Stopped
                    || (atEnd && mirror.progress().isCaughtUp())) break;
        }
        return step;
    }

    MirrorStep perform(MirrorStep step) {
        return switch (step) {
            case MirrorStep.Fetch(long offset) ->
                offset < source.startOffset || offset > source.endOffset
                        ? mirror.onOutOfRange()
                        : mirror.onFetched(source.fetch(offset));
            case MirrorStep.ListOffsets _ -> mirror.onOffsets(source.startOffset, source.endOffset);
            case MirrorStep.Wait(long delayMs) -> {
                lane.nowMs += delayMs;
                yield mirror.next();
            }
            case MirrorStep.Stopped _, MirrorStep.Ended _ -> step;
        };
    }

    MirrorFailure runUntilStopped() {
        if (run() instanceof MirrorStep.Stopped(MirrorFailure failure)) return failure;
        throw new AssertionError("the mirror has not stopped: " + mirror.progress());
    }

    /// Makes everything durable and committed.
    void settle() {
        syncer.runRound();
        while (!lane.events.isEmpty()) lane.events.remove().run();
    }

    AppendOutcome produce(MemoryRecords records) {
        List<AppendOutcome> outcomes = new ArrayList<>();
        partition.append(records, Acks.ALL, 1_000, outcomes::add);
        settle();
        return outcomes.getFirst();
    }

    void compact() {
        var compaction = partition.compaction().prepare(Long.MAX_VALUE).orElseThrow();
        compaction.run();
        partition.compaction().complete(compaction);
    }

    LogView log() {
        return partition.view().log();
    }

    List<RecordBatch> batches() throws IOException {
        List<RecordBatch> batches = new ArrayList<>();
        for (long next = log().startOffset();
                next < log().endOffset();
                next = batches.getLast().nextOffset()) {
            try (LogSlice slice = log().read(next, Long.MAX_VALUE, 1, true)) {
                batches.add(SourceBatches.parse(slice.copy()));
                batches.getLast().ensureValid();
            }
        }
        return batches;
    }

    /// `offset=value` of what a `read_uncommitted` consumer sees.
    List<String> uncommitted() throws IOException {
        List<String> values = new ArrayList<>();
        for (RecordBatch batch : batches()) {
            if (batch.isControlBatch()) continue;
            for (Record record : batch) if (record.offset() >= log().startOffset()) values.add(text(record));
        }
        return values;
    }

    List<String> committed() throws IOException {
        return committedFrom(log().startOffset());
    }

    List<String> committedFrom(long offset) throws IOException {
        return CommittedReader.read(log(), offset, partition.view().lastStableOffset(), 1).stream()
                .map(OneMirror::text)
                .toList();
    }

    private static String text(Record record) {
        return record.offset() + "=" + UTF_8.decode(record.value());
    }

    /// Runs events when the test settles. Timers never fire.
    private static final class TestLane implements Lane {
        final Queue<Runnable> events = new ArrayDeque<>();
        long nowMs;

        @Override
        public void execute(Runnable event) {
            events.add(event);
        }

        @Override
        public Timer after(long delayMs, Runnable event) {
            return () -> {};
        }

        @Override
        public long nowMs() {
            return nowMs;
        }
    }

    private static final class NoPeers implements PartitionPeers {
        @Override
        public void fetchNext(Partition partition, FetchPoint point) {}

        @Override
        public void stopFetching(TopicIdPartition id) {}

        @Override
        public void proposeIsr(Partition partition, IsrProposal proposal) {}
    }
}
