package io.chronik.sql.table.scan;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.protocol.Failure;
import io.chronik.sql.table.columns.TopicShape;
import io.chronik.sql.table.json.MemberPositions;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Reads every record of some ranges, only to learn their shape.
record TopicSurvey(SampledTopic topic, Predicate<String> isRequired) {
    private static final long FETCH_BYTES = 1 << 20;

    /// Blocks.
    List<Finding> read(List<PartitionRange> ranges, int threads) {
        Queue<PartitionRange> pieces = new ConcurrentLinkedQueue<>();
        ranges.forEach(range -> pieces.addAll(topic.split(range)));
        Queue<Finding> findings = new ConcurrentLinkedQueue<>();
        List<CompletableFuture<Void>> readers = IntStream.range(0, Math.min(threads, pieces.size()))
                .mapToObj(_ -> CompletableFuture.runAsync(
                        () -> readAll(pieces, findings),
                        task -> Thread.ofPlatform().daemon().name("survey").start(task)))
                .toList();
        try {
            CompletableFuture.allOf(readers.toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof Failure failure ? failure : e;
        }
        return List.copyOf(findings);
    }

    private void readAll(Queue<PartitionRange> pieces, Queue<Finding> findings) {
        TypedValues json = new TypedValues(topic.schemas, new MemberPositions(List.of()));
        try {
            for (PartitionRange piece = pieces.poll(); piece != null; piece = pieces.poll())
                findings.add(new Finding(piece, true, read(piece, json)));
        } finally {
            pieces.clear();
        }
    }

    private TopicShape read(PartitionRange piece, TypedValues json) {
        TopicShape shape = new TopicShape(isRequired);
        for (PartitionRange rest = piece; !rest.isEmpty(); ) {
            long neededBytes = (long) ((double) (rest.end() - rest.start()) * topic.bytesPerOffset() * 1.1);
            CommittedRecords cursor = topic.reads.read(topic.topic, rest, Math.min(FETCH_BYTES, neededBytes));
            while (cursor.next()) {
                if (cursor.valueLength() >= 0 && json.readWithSchema(cursor)) json.addTo(shape);
            }
            rest = rest.from(cursor.nextOffset());
        }
        return shape;
    }
}
