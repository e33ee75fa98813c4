package io.chronik.queues.redrive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.record.PartitionSource;
import io.chronik.admin.redrive.Redrive;
import io.chronik.admin.redrive.RedriveCluster;
import io.chronik.admin.redrive.RedriveCounts;
import io.chronik.admin.redrive.RedriveFilter;
import io.chronik.admin.redrive.RedriveRequest;
import io.chronik.admin.redrive.RedriveResponse;
import io.chronik.api.history.LeaderState;
import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.api.history.LogFacts;
import io.chronik.base.Backoff;
import io.chronik.base.Lane;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryLimit;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.VirtualLanes;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.queues.deadletter.DeadLetterReport;
import io.chronik.queues.deadletter.DeadLetters;
import io.chronik.queues.deadletter.Destination;
import io.chronik.queues.deadletter.InMemoryTopics;
import io.chronik.queues.deadletter.KeptReads;
import io.chronik.queues.partition.Acknowledgement;
import io.chronik.queues.partition.DeadLetterRange;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.partition.stored.LetterId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Everything of a redrive on one thread: outboxes, the client, the ledger with its stored format, and successive
/// leaders.
final class RedriveFixture implements RedriveCluster, LedgerClient {
    static final TopicIdPartition JOBS = new TopicIdPartition(new Uuid(1, 1), 0, "jobs");
    static final TopicIdPartition DEAD = new TopicIdPartition(new Uuid(2, 2), 0, "dlq.jobs");

    enum Fault {
        NONE,
        LOSE_REQUEST,
        LOSE_RESPONSE
    }

    final VirtualLanes lanes = new VirtualLanes();
    final InMemoryTopics topics = new InMemoryTopics();
    final Ledger ledger = new Ledger();
    Supplier<Fault> faults = () -> Fault.NONE;
    final MemoryPool memory = new MemoryPool(new MemoryLimit(MemoryKind.QUEUES, 100, 4 << 20, -1, 1), (_, _) -> {});
    LogFacts source = sourceLog(JOBS.topicId(), -1, new EpochStart(0, 0));
    Optional<Uuid> mirrored = Optional.empty();
    ClusterImage image =
            ClusterImage.EMPTY.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.WHOLE_QUEUES));
    Optional<TopicIdPartition> lettersIn = Optional.of(DEAD);
    int failedEpoch;
    boolean copies = true;
    boolean hasLedger = true;
    /// What the ledger says of its last change.
    Optional<Long> changedMs = Optional.empty();

    final KeptReads reads = new KeptReads(memory);

    private final Lane lane = lanes.lane();
    private final DeadLetters deadLetters = new DeadLetters(
            (_, _) -> new Destination.Ready(DEAD, copies, 1 << 20, false, Optional.empty()),
            topics,
            _ -> 0,
            memory,
            lanes::nowMs,
            lanes.lane());
    final DeadLetterReport report = deadLetters.report();
    private final List<Leader> leaders = new ArrayList<>();

    static QueueSettings settings(int window, Backoff backoff, boolean keyOrder) {
        return new QueueSettings(
                1_000,
                3,
                window,
                QueueSettings.Window.RECORDS,
                true,
                true,
                backoff,
                QueueSettings.Delay.OFF,
                keyOrder,
                QueueSettings.Limits.DEFAULTS);
    }

    static LogFacts sourceLog(Uuid topicId, int uncleanEpoch, EpochStart... epochs) {
        var leader = new LeaderState(
                0,
                epochs[epochs.length - 1].epoch(),
                0,
                0,
                0,
                0,
                -1,
                Optional.empty(),
                List.of(epochs),
                Optional.empty());
        return new LogFacts(topicId, JOBS.topic(), List.of(), leader, uncleanEpoch, Optional.empty(), List.of());
    }

    /// Record `n` has the key `n % 2`, the value `job n`, the timestamp `100 + n` and the header `third=n % 3`.
    void produce(int count) {
        for (int i = 0; i < count; i++) {
            long n = topics.endOffset(JOBS);
            Header[] headers = {new RecordHeader("third", bytes(n % 3))};
            topics.append(JOBS, Compression.NONE, new SimpleRecord(100 + n, bytes(n % 2), bytes("job " + n), headers));
        }
    }

    private static byte[] bytes(Object text) {
        return text.toString().getBytes(UTF_8);
    }

    void fail(String group, long firstOffset, long lastOffset) {
        var range = new DeadLetterRange(firstOffset, lastOffset, 1, DeadLetterRange.Cause.REJECTED);
        lane.execute(() -> deadLetters
                .open(group, JOBS, _ -> failedEpoch, lane, (_, _) -> {})
                .add(range));
    }

    Leader lead(String group, int leaderEpoch, QueueSettings settings) {
        RedriveContext context = new RedriveContext(
                this, deadLetters, _ -> lettersIn, _ -> Optional.of(source), _ -> mirrored, () -> image, reads);
        leaders.add(new Leader(this, context, group, leaderEpoch, settings));
        return leaders.getLast();
    }

    RedriveCounts redrive(String group, RedriveFilter filter, boolean dryRun) {
        Redrive redrive = new Redrive(this, group, filter, dryRun);
        RedriveCounts counts = RedriveCounts.NONE;
        for (var next = Optional.of(Redrive.Cursor.START); next.isPresent(); ) {
            Redrive.Step step = redrive.step(next.get(), 700);
            counts = counts.plus(step.counts());
            next = step.next();
        }
        return counts;
    }

    List<Record> fetch(Leader leader, String member, int maxRecords) {
        return leader.fetch(member, maxRecords);
    }

    List<Errors> acknowledge(Leader leader, String member, long offset, byte type) {
        return leader.acknowledge(member, Acknowledgement.of(offset, offset, type));
    }

    @Override
    public boolean mayOrderKeys(String group) {
        return true;
    }

    @Override
    public boolean exists() {
        return hasLedger;
    }

    @Override
    public CompletionStage<LedgerResponse> send(LedgerRequest request) {
        Fault fault = faults.get();
        if (fault != Fault.LOSE_REQUEST) {
            LedgerResponse response = commit(ledger.decide((LedgerRequest.Exchange) request));
            if (response instanceof LedgerResponse.Exchanged(var taken, long count, var _))
                response = new LedgerResponse.Exchanged(taken, count, changedMs);
            if (fault == Fault.NONE) return CompletableFuture.completedFuture(response);
        }
        return CompletableFuture.failedFuture(Errors.REQUEST_TIMED_OUT.exception());
    }

    private LedgerResponse commit(Ledger.Decision decision) {
        for (Ledger.Change change : decision.changes()) {
            SimpleRecord stored = LedgerCodec.encode(change, 0);
            ledger.apply(LedgerCodec.decode(stored.key(), stored.value()));
        }
        return decision.response();
    }

    @Override
    public RedriveResponse send(RedriveRequest request) {
        QueueId queue = new QueueId(request.group(), JOBS.topicId(), 0);
        LetterId start = new LetterId(DEAD.topicId(), 0, request.startOffset());
        var candidates = request.letters().stream()
                .map(letter -> new LedgerRequest.Candidate(queue, start.at(letter.offset()), letter.isDuplicate()))
                .toList();
        var returned = (LedgerResponse.Returned) commit(ledger.decide(
                new LedgerRequest.Return(candidates, start, request.limit(), request.dryRun()),
                new LetterLogs(ClusterImage.EMPTY, _ -> Optional.empty())));
        LetterId first = candidates.stream()
                .map(LedgerRequest.Candidate::letter)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        leaders.forEach(leader -> leader.queue.wake(first));
        return new RedriveResponse(returned.outcomes());
    }

    @Override
    public DeadLetterTopic deadLetterTopic() {
        return new DeadLetterTopic(DEAD.topic(), DEAD.topicId(), 1);
    }

    @Override
    public long endOffset(int partition) {
        return topics.endOffset(DEAD);
    }

    @Override
    public PartitionSource.Chunk read(int partition, long offset, int maxBytes) {
        return new PartitionSource.Chunk(topics.from(DEAD, offset), List.of(), topics.startOffset(DEAD));
    }

    @Override
    public OptionalLong startOffset(TopicPartition source) {
        return OptionalLong.of(topics.startOffset(JOBS));
    }
}
