package io.chronik.search.index;

import io.chronik.admin.scan.OffsetRange;
import io.chronik.admin.scan.SourceTopic;
import io.chronik.protocol.Failure;
import io.chronik.search.embedding.EmbeddingFailed;
import io.chronik.search.index.Checkpoint.Position;
import io.chronik.search.protocol.IndexSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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
    private @Nullable SourceTopic topic;
    private long describedMs;
    private int turn;

    TopicIndexer(IndexStore store, DocumentWriter documents) {
        this.store = store;
        this.documents = documents;
        spec = store.committed().spec();
        for (Position position : store.committed().positions())
            partitions.add(new PartitionIndexer(position, store, documents));
    }

    /// Call it before [#poll], so that the progress tells of open transactions.
    void pollHighWatermarks(IndexingContext context) {
        SourceTopic current = describe(context);
        if (current == null) return;
        List<Integer> healthy = partitions.stream()
                .filter(partition -> !partition.retry().isFailing())
                .map(PartitionIndexer::partition)
                .toList();
        try {
            context.source()
                    .highWatermarks(current, healthy)
                    .forEach((partition, offset) -> partitions.get(partition).onHighWatermark(offset));
        } catch (Failure _) {
            // The poll finds out which partition cannot be read.
        }
    }

    /// Asks for the offsets of the partitions, and follows retention.
    void poll(IndexingContext context) throws IOException {
        SourceTopic current = describe(context);
        if (current == null) return;
        // One partition without a leader fails the whole request, so those that have failed are asked for singly.
        List<PartitionIndexer> healthy = partitions.stream()
                .filter(partition -> !partition.retry().isFailing())
                .toList();
        boolean areObserved =
                healthy.isEmpty() || observe(current, healthy, context).isEmpty();
        for (PartitionIndexer partition : partitions) {
            Retry retry = partition.retry();
            if (retry.isFailing() ? !retry.isDue(context.clock().getAsLong()) : areObserved) continue;
            observe(current, List.of(partition), context)
                    .ifPresent(
                            failure -> partition.fail(failure, context.clock().getAsLong()));
        }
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
        return store.commit(new Checkpoint(
                spec,
                store.committed().model(),
                documents.dimensions(),
                Checkpoint.paths(documents.mapping()),
                partitions.stream().map(PartitionIndexer::position).toList(),
                documents.bases().all(),
                documents.bases().isOutdated()));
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
        if (heldBack > 0)
            omissions.add("An open transaction holds back " + heldBack + (heldBack == 1 ? " offset" : " offsets")
                    + ". Records there are found once it ends.");
        if (oversized > 0)
            omissions.add("Records that are larger than 32 MiB are not indexed. The topic has had " + oversized + ".");
        return omissions;
    }

    private int advance(SourceTopic current, PartitionIndexer partition, IndexingContext context) throws IOException {
        try {
            boolean grows = partition.wouldGrow();
            int bytes = partition.advance(current, context);
            if (grows) store.room().onIndexed(bytes);
            partition.retry().succeed();
            embedding.succeed();
            return bytes;
        } catch (Failure e) {
            partition.fail(e, context.clock().getAsLong());
        } catch (EmbeddingFailed e) {
            embedding.fail(String.valueOf(e.getMessage()), context.clock().getAsLong());
        }
        return 0;
    }

    private Optional<Failure> observe(SourceTopic current, List<PartitionIndexer> asked, IndexingContext context)
            throws IOException {
        try {
            List<Integer> ids = asked.stream().map(PartitionIndexer::partition).toList();
            for (OffsetRange range : context.source().ranges(current, ids))
                partitions.get(range.partition()).observe(range, context.clock().getAsLong());
            return Optional.empty();
        } catch (Failure e) {
            return Optional.of(e);
        }
    }

    /// Null while the topic is unknown.
    private @Nullable SourceTopic describe(IndexingContext context) {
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
        while (topic != null && partitions.size() < topic.partitionCount()) {
            var empty = new Position(partitions.size(), 0, 0, -1, false, Defects.NONE, List.of());
            partitions.add(new PartitionIndexer(empty, store, documents));
        }
        return topic;
    }
}
