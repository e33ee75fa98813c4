package io.chronik.queues.api;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lane;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.host.lane.VirtualTime;
import io.chronik.log.FileLogStore;
import io.chronik.log.ManualSyncer;
import io.chronik.log.OneThread;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.sync.DiskSyncer;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.RecordedConnection;
import io.chronik.net.RecordedRequest;
import io.chronik.partitions.NoPeers;
import io.chronik.partitions.api.records.FetchMeter;
import io.chronik.partitions.api.records.LeaderHints;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.fetch.ReadPermissions;
import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.queues.ShareRequests;
import io.chronik.queues.deadletter.DeadLetters;
import io.chronik.queues.deadletter.Destination;
import io.chronik.queues.deadletter.InMemoryTopics;
import io.chronik.queues.deadletter.KeptReads;
import io.chronik.queues.deadletter.Outbox;
import io.chronik.queues.partition.DeadLetterRange;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.redrive.MemoryLedger;
import io.chronik.queues.runtime.QueueConfig;
import io.chronik.queues.runtime.RuntimeContext;
import io.chronik.queues.runtime.SharePartitions;
import io.chronik.queues.session.ShareSessions;
import io.chronik.replication.Assignment;
import io.chronik.replication.Partition;
import io.chronik.replication.append.Acks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.server.share.SharePartitionKey;

/// The handlers, sessions and runtime of node 1 under virtual time. It leads the two partitions of one topic, which
/// have real logs. The group starts at offset 0 in both.
final class QueueNode implements AutoCloseable, DiskSyncer.Listener {
    static final String GROUP = "workers";
    static final Uuid TOPIC_ID = new Uuid(7, 7);
    static final long START_MS = 1_800_000_000_000L;
    static final long IDLE_MS = 100_000;
    static final int MAX_SESSIONS = 4;
    private static final TopicIdPartition DEAD = new TopicIdPartition(new Uuid(8, 8), 0, "dlq.jobs");

    final VirtualTime time = new VirtualTime();
    final ScriptedStore store = new ScriptedStore();
    final MemoryPool memory = MemoryPool.unlimited(MemoryKind.QUEUES);
    final List<DeadLetterRange> deadLetters = new ArrayList<>();
    final SharePartitions partitions;
    final ShareSessions sessions;
    ReadPermissions permissions = ReadPermissions.ALL;
    Outbox.Listener deadLetterListener = (_, _) -> {};
    int diskReads;
    boolean isLedgerDown;

    private final InMemoryTopics letters = new InMemoryTopics();
    private final MemoryLedger ledger = new MemoryLedger(DEAD);
    private final ManualSyncer syncer = new ManualSyncer();
    private final FileLogStore logs;
    private final List<Partition> replicas = new ArrayList<>();
    private final ShareApis apis;
    private ClusterImage image = ClusterImage.EMPTY;
    private QueueConfig config = new QueueConfig(QueueSettings.DEFAULTS, false, "latest");
    private int changes;

    QueueNode(Path directory) {
        this(new FileDisk(), directory, LogSettings.defaults());
    }

    QueueNode(Disk disk, Path directory, LogSettings logSettings) {
        logs = FileLogStore.open(disk, directory, LogStoreOptions.defaults(), this, new OneThread(), () -> 1);
        PartitionImage here = PartitionImage.fresh(List.of(1), List.of(1));
        image = image.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.QUEUES))
                .apply(new Command.CreateTopic("jobs", TOPIC_ID, Collections.nCopies(2, here), new TreeMap<>()));
        for (int index = 0; index < 2; index++) {
            TopicIdPartition id = new TopicIdPartition(TOPIC_ID, index, "jobs");
            var log = logs.openOrCreate(id, logSettings, 0);
            replicas.add(new Partition(id, 1, time.pausableLane(), this::nowMs, log, syncer, new NoPeers(), 1, 1, 0));
            assign(index, 1);
            store.initialize(key(index), 0);
        }
        Lane diskReaders = time.lane();
        KeptReads reads = new KeptReads(memory);
        partitions = SharePartitions.start(new RuntimeContext(
                _ -> time.pausableLane(),
                task -> {
                    diskReads++;
                    diskReaders.execute(task);
                },
                this::nowMs,
                new PartitionLookup(() -> image, id -> Optional.of(replicas.get(id.partition()))),
                (_, _, _) -> config,
                store,
                (_, _, _, _, listener) -> new RecordedOutbox(listener),
                ledger.factory(
                        new DeadLetters(
                                (_, _) -> new Destination.Unusable(""),
                                letters,
                                _ -> 0,
                                memory,
                                this::nowMs,
                                diskReaders),
                        reads,
                        () -> image,
                        this::toLedger),
                memory,
                reads,
                IDLE_MS));
        sessions = new ShareSessions(partitions, () -> image, MAX_SESSIONS, memory);
        LeaderHints hints = new LeaderHints(() -> image, (_, _) -> Optional.empty());
        apis = new ShareApis(sessions, hints, _ -> permissions, FetchMeter.NONE, () -> image, 50 << 20);
    }

    static SharePartitionKey key(int partition) {
        return SharePartitionKey.getInstance(GROUP, TOPIC_ID, partition);
    }

    long nowMs() {
        return START_MS + time.nowMs();
    }

    void apply(Command command) {
        ImageDelta.Builder delta = new ImageDelta.Builder(image);
        delta.apply(command);
        ImageDelta applied = delta.at(++changes);
        image = applied.after();
        partitions.onImage(applied);
    }

    void configure(QueueConfig changed) {
        config = changed;
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, GROUP);
        apply(new Command.SetConfig(group, new TreeMap<>(Map.of("changes", "" + changes)), List.of()));
    }

    void configure(QueueSettings settings) {
        configure(new QueueConfig(settings, false, "latest"));
    }

    /// Starts a new leader epoch.
    void assign(int partition, int leader) {
        int epoch = ++changes;
        Assignment next = new Assignment(List.of(1, 2), List.of(leader), leader, epoch, epoch, -1);
        onReplica(partition, replica -> replica.assign(next));
    }

    /// One batch.
    void produce(int partition, int count, int valueBytes) {
        SimpleRecord[] records = new SimpleRecord[count];
        for (int i = 0; i < count; i++) records[i] = new SimpleRecord(nowMs(), new byte[valueBytes]);
        produce(partition, MemoryRecords.withRecords(Compression.NONE, records));
    }

    void produce(int partition, MemoryRecords batch) {
        onReplica(partition, replica -> replica.append(batch, Acks.ALL, 30_000, _ -> {}));
    }

    /// Two records of a transaction, which stays open.
    void produceInTransaction(long producerId) {
        onReplica(
                0,
                replica -> assertThat(replica.admitTransaction(producerId, (short) 0, true, replica.view()))
                        .isTrue());
        SimpleRecord record = new SimpleRecord(nowMs(), new byte[1]);
        produce(0, MemoryRecords.withTransactionalRecords(Compression.NONE, producerId, (short) 0, 0, record, record));
    }

    void endTransaction(long producerId, boolean aborts) {
        onReplica(
                0,
                replica -> replica.writer()
                        .appendMarker(new EndMarker(producerId, (short) 1, 0, aborts), 2, 1_000, _ -> {}));
    }

    /// Returns a dead letter of `offset` in partition 0.
    void redrive(long offset) {
        var letter = new DeadLetter(
                new TopicPartition("jobs", 0), offset, GROUP, 1, "", nowMs(), nowMs(), true, 0, Optional.empty());
        letters.append(
                DEAD, Compression.NONE, new SimpleRecord(0, null, new byte[1], letter.headersAfter(new Header[0])));
        ledger.redrive(key(0), letters.endOffset(DEAD) - 1);
    }

    private <T> CompletionStage<T> toLedger(Supplier<T> request) {
        return isLedgerDown
                ? CompletableFuture.failedFuture(Errors.REQUEST_TIMED_OUT.exception())
                : CompletableFuture.completedFuture(request.get());
    }

    void onReplica(int partition, Consumer<Partition> event) {
        Partition replica = replicas.get(partition);
        replica.lane().execute(() -> event.accept(replica));
        syncer.runRound();
        time.settle();
    }

    Member member(String id) {
        return new Member(id);
    }

    /// A consumer on a connection of its own.
    final class Member {
        final ShareRequests requests;
        final RecordedConnection connection = new RecordedConnection();
        int version = 2;
        long throttledUntilMs;

        private Member(String id) {
            requests = new ShareRequests(GROUP, id, TOPIC_ID);
        }

        RecordedRequest send(ShareFetchRequestData data) {
            return send(ApiKeys.SHARE_FETCH, data, apis::fetch);
        }

        RecordedRequest send(ShareAcknowledgeRequestData data) {
            return send(ApiKeys.SHARE_ACKNOWLEDGE, data, apis::acknowledge);
        }

        private RecordedRequest send(ApiKeys api, ApiMessage data, ApiHandler handler) {
            RecordedRequest request = new RecordedRequest(RecordedRequest.received(api, version, data), connection);
            request.throttle(() -> Math.max(0, throttledUntilMs - time.nowMs()));
            handler.handle(request);
            time.settle();
            return request;
        }

        /// The summary of an immediate response.
        String fetch(int... partitions) {
            return ask(requests.fetch(partitions));
        }

        String ask(ShareFetchRequestData data) {
            return summary(send(data));
        }

        /// A fetch of partition 0 that waits for up to a minute.
        RecordedRequest await() {
            return send(requests.fetch(0).setMaxWaitMs(60_000));
        }

        Errors acknowledge(long firstOffset, long lastOffset, byte type) {
            return errorOf(send(requests.acknowledge(firstOffset, lastOffset, type)));
        }
    }

    static ShareFetchResponseData fetched(RecordedRequest request) {
        return (ShareFetchResponseData)
                requireNonNull(request.sent().getNow(null), "it still waits").data();
    }

    static String summary(RecordedRequest request) {
        return ShareRequests.summary(fetched(request));
    }

    static Errors errorOf(RecordedRequest request) {
        return ShareRequests.errorOf((ShareAcknowledgeResponseData)
                requireNonNull(request.sent().getNow(null), "it still waits").data());
    }

    private final class RecordedOutbox implements Outbox {
        RecordedOutbox(Listener listener) {
            deadLetterListener = listener;
        }

        @Override
        public void add(DeadLetterRange range) {
            deadLetters.add(range);
        }

        @Override
        public Optional<String> stall() {
            return Optional.empty();
        }

        @Override
        public boolean waitsForStore() {
            return false;
        }

        @Override
        public void close() {}
    }

    @Override
    public void onSyncFailed(Throwable cause) {
        throw new AssertionError(cause);
    }

    @Override
    public void onGroupCommit(int clients, long bytes, long durationNs) {}

    @Override
    public void close() {
        partitions.close();
        replicas.forEach(Partition::close);
        logs.close();
    }
}
