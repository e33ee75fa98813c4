package io.chronik.search.index;

import io.chronik.admin.scan.ScannedTopic;
import io.chronik.api.history.LogFacts;
import io.chronik.api.history.LogPosition;
import io.chronik.protocol.Failure;
import io.chronik.search.embedding.EmbeddingFailed;
import io.chronik.search.index.Checkpoint.Position;
import io.chronik.search.protocol.IndexSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// Indexes the partitions of one topic in turns, one step for each call. It has no thread and never sleeps. A round
/// ends when the offsets that the log had at its start have been indexed. Not thread-safe.
final class TopicIndexer {
    private static final long DESCRIBE_INTERVAL_MS = 500;

    /// @param problem why the index is not advancing
    /// @param omissions what the index lacks even at the end of a round, as sentences
    record Progress(long lagOffsets, Defects defects, Optional<String> problem, List<String> omissions) {
        static final Progress NONE = new Progress(0, Defects.NONE, Optional.empty(), List.of());
    }

    private final IndexSpec spec;
    private final IndexStore store;
    private final DocumentWriter documents;
    private final List<PartitionIndexer> partitions = new ArrayList<>();
    private final Retry describing = new Retry(1_000, 1_000);
    private final Retry embedding = new Retry(5_000, 0);
    private @Nullable ScannedTopic topic;
    private long describedMs;
    private int turn;

    TopicIndexer(IndexStore store, DocumentWriter documents) {
        this.store = store;
        this.documents = documents;
        spec = store.committed().spec();
        for (Position position : store.committed().positions())
            partitions.add(new PartitionIndexer(position, spec, documents));
    }

    /// Call it before [#poll] for a search, which must not miss a partition that has just been added.
    void describeAnew() {
        describedMs = Long.MIN_VALUE / 2;
    }

    /// Asks what has become of the partitions' logs, and follows it.
    void poll(IndexingContext context) throws IOException {
        ScannedTopic current = describe(context);
        if (current == null) return;
        long nowMs = context.clock().getAsLong();
        // A leader that hangs delays the whole request, so partitions that have failed are not asked for every time.
        List<PartitionIndexer> asked = partitions.stream()
                .filter(partition -> partition.retry().isDue(nowMs))
                .toList();
        Map<Integer, LogFacts> facts = new HashMap<>();
        String reason = "its leader is not available.";
        try {
            context.logs()
                    .facts(
                            current.id(),
                            asked.stream().map(PartitionIndexer::partition).toList())
                    .forEach(log -> facts.put(log.leader().partition(), log));
        } catch (Failure e) {
            reason = String.valueOf(e.getMessage());
        }
        for (PartitionIndexer partition : asked) {
            LogFacts log = facts.get(partition.partition());
            if (log != null) partition.observe(log);
            else
                partition.fail(
                        "Cannot read " + spec.topic() + "-" + partition.partition() + ": " + reason,
                        context.clock().getAsLong());
        }
        documents.latest().review();
    }

    List<LogPosition> ends() {
        return partitions.stream().map(PartitionIndexer::completeEnd).toList();
    }

    void startRound() {
        partitions.forEach(PartitionIndexer::startRound);
    }

    /// A round does not wait for partitions that cannot be read.
    boolean hasFinishedRound() {
        return topic == null
                || partitions.stream()
                        .allMatch(partition -> partition.hasFinishedRound()
                                || partition.retry().isFailing());
    }

    /// Whether all partitions could be read at the last attempt.
    boolean isHealthy() {
        return topic != null
                && partitions.stream().noneMatch(partition -> partition.retry().isFailing());
    }

    /// Gives the next partition its turn. Returns the bytes that were read, or nothing if no partition can advance.
    OptionalInt advance(IndexingContext context) throws IOException {
        long nowMs = context.clock().getAsLong();
        if (topic == null || !embedding.isDue(nowMs)) return OptionalInt.empty();
        for (int i = 0; i < partitions.size(); i++) {
            turn = (turn + 1) % partitions.size();
            PartitionIndexer partition = partitions.get(turn);
            if (partition.wouldGrow() && !store.room().mayGrow()) continue;
            if (partition.hasWork() && partition.retry().isDue(nowMs))
                return OptionalInt.of(advance(topic, partition, context));
        }
        embedding.succeed();
        return OptionalInt.empty();
    }

    /// Returns whether there was anything to commit.
    boolean commit() throws IOException {
        documents.latest().forget();
        return store.commit(new Checkpoint(
                spec,
                store.committed().model(),
                documents.dimensions(),
                Checkpoint.paths(documents.mapping()),
                partitions.stream().map(PartitionIndexer::position).toList(),
                List.of(),
                documents.schemas().isOutdated(),
                Optional.of(documents.schemas().stored()),
                documents.unmatched()));
    }

    Progress progress(long nowMs) {
        long lag = 0;
        Defects defects = Defects.NONE;
        Optional<String> problem = embedding.problem(nowMs).or(() -> describing.problem(nowMs));
        for (PartitionIndexer partition : partitions) {
            lag += partition.lagOffsets();
            defects = defects.plus(partition.position().defects());
            if (problem.isEmpty()) problem = partition.retry().problem(nowMs);
        }
        if (lag > 0 && problem.isEmpty()) problem = store.room().granted().shortage();
        return new Progress(lag, defects, problem, omissions());
    }

    private List<String> omissions() {
        List<String> omissions = new ArrayList<>();
        int failing = 0;
        int oversized = 0;
        long heldBack = 0;
        for (PartitionIndexer partition : partitions) {
            if (partition.retry().isFailing()) failing++;
            oversized += partition.position().oversized().size();
            heldBack += partition.heldBackOffsets();
        }
        if (topic == null) omissions.add("The topic cannot be read, so the index may be behind the log.");
        if (failing > 0)
            omissions.add("The index may be behind the log, because " + failing + " of " + partitions.size()
                    + " partitions cannot be indexed at the moment.");
        if (partitions.stream().anyMatch(PartitionIndexer::isSuspect))
            omissions.add(
                    "The index may have records that the log has lost or deleted. It is being compared with the log.");
        if (heldBack > 0)
            omissions.add("An open transaction holds back " + heldBack + (heldBack == 1 ? " offset" : " offsets")
                    + ". Records there are found once it ends.");
        if (oversized > 0)
            omissions.add("Records that are larger than 32 MiB are not indexed. The topic has had " + oversized + ".");
        return omissions;
    }

    private int advance(ScannedTopic current, PartitionIndexer partition, IndexingContext context) throws IOException {
        try {
            boolean grows = partition.wouldGrow();
            int bytes = partition.advance(current, context);
            documents.latest().review();
            if (grows) store.room().onIndexed(bytes);
            partition.retry().succeed();
            embedding.succeed();
            return bytes;
        } catch (Failure e) {
            partition.fail(String.valueOf(e.getMessage()), context.clock().getAsLong());
        } catch (EmbeddingFailed e) {
            embedding.fail(String.valueOf(e.getMessage()), context.clock().getAsLong());
        }
        return 0;
    }

    /// Null while the topic is unknown.
    private @Nullable ScannedTopic describe(IndexingContext context) throws IOException {
        long nowMs = context.clock().getAsLong();
        if (topic != null && nowMs - describedMs < DESCRIBE_INTERVAL_MS) return topic;
        describedMs = nowMs;
        try {
            topic = context.source()
                    .find(spec.topic())
                    .filter(found -> found.id().equals(spec.topicId()))
                    .orElse(null);
            if (topic == null) describing.fail("The topic " + spec.topic() + " has been deleted.", nowMs);
            else describing.succeed();
        } catch (Failure e) {
            describing.fail(String.valueOf(e.getMessage()), nowMs);
        }
        while (topic != null && partitions.size() < topic.partitionCount())
            partitions.add(new PartitionIndexer(Position.empty(partitions.size()), spec, documents));
        // The topic has been restored as it was before partitions were added.
        while (topic != null && partitions.size() > topic.partitionCount())
            partitions.removeLast().discard();
        documents.latest().onPartitionCount(partitions.size());
        return topic;
    }
}
