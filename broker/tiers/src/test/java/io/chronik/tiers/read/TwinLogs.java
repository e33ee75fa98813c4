package io.chronik.tiers.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.read.LogView;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.format.Location;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ManifestCodec;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.format.SegmentBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Two logs with the same records. One keeps them all, and the other uploads and deletes its older segments.
final class TwinLogs {
    final TopicIdPartition id;
    final PartitionLog twin;
    final PartitionLog local;
    private final ReadBench bench;
    private final int blockBytes;
    private final Map<Long, Integer> nextSequences = new HashMap<>();
    private final Map<Long, Short> producerEpochs = new HashMap<>();
    private int leaderEpoch = 1;
    private List<RemoteLog.OpenTransaction> open = List.of();
    private long uploads;

    Manifest manifest = Manifest.EMPTY;
    RemoteLog remote = RemoteLog.NONE;

    TwinLogs(ReadBench bench, int partition, int segmentBytes, int blockBytes) {
        this.bench = bench;
        this.id = new TopicIdPartition(new Uuid(7, 7), partition, "orders");
        this.blockBytes = blockBytes;
        this.twin = open(1 << 24);
        this.local = open(segmentBytes);
    }

    private static PartitionLog open(int segmentBytes) {
        SimulatedDisk disk = new SimulatedDisk();
        disk.createDirectories(Path.of("/data/partitions"));
        return new TestLogs(disk, Path.of("/data")).open(TestSettings.segmentBytes(segmentBytes));
    }

    LogView tiered() {
        return bench.reads.over(id, remote, local.view());
    }

    /// `count` batches of one record each, whose timestamp is its offset.
    TwinLogs append(int count, int valueBytes) {
        for (int i = 0; i < count; i++)
            append(Compression.NONE, Batches.record(local.view().endOffset(), "k", "v".repeat(valueBytes)));
        return this;
    }

    void append(Compression compression, SimpleRecord... records) {
        onBoth(log -> log.appendAsLeader(
                MemoryRecords.withRecords(compression, records), leaderEpoch, PartitionLog.Origin.CLIENT, 5_000));
    }

    void appendInTransaction(long producerId, SimpleRecord... records) {
        short epoch = producerEpochs.getOrDefault(producerId, (short) 0);
        int sequence = nextSequences.getOrDefault(producerId, 0);
        onBoth(log -> {
            if (sequence == 0)
                log.admitTransaction(producerId, epoch, true, log.view().endOffset());
            MemoryRecords batch = Batches.transactional(producerId, epoch, sequence, records);
            return log.appendAsLeader(batch, leaderEpoch, PartitionLog.Origin.CLIENT, 5_000);
        });
        nextSequences.put(producerId, sequence + records.length);
    }

    void endTransaction(long producerId, boolean aborts, long nowMs) {
        if (nextSequences.remove(producerId) == null) return;
        short epoch = (short) (producerEpochs.getOrDefault(producerId, (short) 0) + 1);
        producerEpochs.put(producerId, epoch);
        onBoth(log -> log.appendMarker(new EndMarker(producerId, epoch, 1, aborts), 2, leaderEpoch, nowMs));
    }

    private void onBoth(Function<PartitionLog, AppendResult> append) {
        assertThat(append.apply(twin)).isInstanceOf(AppendResult.Appended.class);
        assertThat(append.apply(local)).isInstanceOf(AppendResult.Appended.class);
    }

    void beginEpoch() {
        leaderEpoch += 2;
        twin.beginEpoch(leaderEpoch);
        local.beginEpoch(leaderEpoch);
    }

    long stableOffset() {
        return twin.lastStableOffset(twin.view().endOffset()).offset();
    }

    /// Uploads all that is stable in objects of `objectBytes`, and deletes it locally.
    TwinLogs offload(int objectBytes) {
        while (upload(objectBytes)) {}
        dropLocalBefore(remote.endOffset());
        return this;
    }

    boolean upload(int maxBytes) {
        return upload(remote.endOffset(), maxBytes);
    }

    /// Returns false if there is nothing to upload.
    boolean upload(long fromOffset, int maxBytes) {
        ByteBuffer batches = ReadBench.bytesOf(twin.view().read(fromOffset, stableOffset(), maxBytes, true));
        if (!batches.hasRemaining()) return false;
        SegmentBuilder builder = new SegmentBuilder(fromOffset, open, blockBytes);
        builder.add(batches);
        String directory = ObjectKey.directory(id.topicId(), id.partition());
        var built = builder.build(new Location(bench.store.url(), directory), leaderEpoch, 1, ++uploads, 0);
        ByteBuffer object = ByteBuffer.allocate((int) built.segment().objectBytes());
        bench.store
                .objects()
                .put(
                        built.segment().key(),
                        object.put(batches).put(built.indexBytes()).array());
        open = built.open();
        manifest = manifest.append(built.segment(), built.epochs());
        String key = new ObjectKey(directory, fromOffset, leaderEpoch, 1, uploads, ObjectKey.Kind.MANIFEST).toString();
        bench.store.objects().put(key, ManifestCodec.encode(manifest, bench.store.url()));
        commit(remote.startOffset(), Optional.of(new ObjectAddress("", key)));
        return true;
    }

    /// As DeleteRecords or retention do, before the local log follows.
    void moveStartTo(long offset) {
        sync(twin);
        twin.advanceStartOffset(offset);
        commit(offset, remote.manifest());
    }

    private void commit(long startOffset, Optional<ObjectAddress> address) {
        List<RemoteSegment> segments = manifest.segmentsFrom(startOffset);
        boolean isEmpty = segments.isEmpty();
        remote = new RemoteLog(
                remote.version() + 1,
                RemoteLog.Mode.TIERED,
                startOffset,
                isEmpty ? startOffset : segments.getLast().endOffset(),
                isEmpty ? -1 : manifest.epochs().lastEpoch(),
                0,
                segments.stream().mapToLong(RemoteSegment::newestMs).max().orElse(-1),
                isEmpty ? Optional.empty() : address,
                open,
                false,
                false,
                0);
    }

    void dropLocalBefore(long offset) {
        sync(local);
        local.advanceStartOffset(offset);
        var _ = local.retention().deleteOldSegments(offset, 0);
    }

    private static void sync(PartitionLog log) {
        try {
            TestLogs.sync(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
