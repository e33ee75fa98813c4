package io.chronik.queues.redrive;

import io.chronik.api.history.Fate;
import io.chronik.api.history.LogFacts;
import io.chronik.api.history.LogPosition;
import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.queues.deadletter.Selection;
import io.chronik.queues.partition.RedrivenJobs;
import io.chronik.queues.partition.stored.LetterId;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/// Reads redriven jobs from their dead letters, or from the source partition where a dead letter has no copy.
record ContentReader(RedriveContext node, String groupId, TopicIdPartition source) {
    private static final int READ_BYTES = 256 << 10;

    /// @param offset the original's, or -1 if the job no longer exists
    /// @param batch the job alone, at that offset; null unless it has been read
    record Content(long offset, @Nullable ByteBuffer batch) {
        static final Content LOST = new Content(-1, null);

        boolean isLost() {
            return offset < 0;
        }

        int sizeBytes() {
            return batch == null ? 0 : batch.remaining();
        }
    }

    /// Reads the first of `wanted`, and others that lie near it.
    ///
    /// @param withOriginals whether the offset is not enough where a letter has no copy
    CompletionStage<Map<LetterId, Content>> read(List<LetterId> wanted, boolean withOriginals) {
        LetterId first = wanted.getFirst();
        List<Long> offsets = wanted.stream()
                .filter(letter -> letter.at(0).equals(first.at(0)) && letter.offset() >= first.offset())
                .map(LetterId::offset)
                .sorted()
                .toList();
        return node.partitions()
                .apply(first)
                .map(partition -> node.deadLetters().client().read(partition, offsets, READ_BYTES))
                .orElseGet(() -> CompletableFuture.completedFuture(Selection.deletedBefore(Long.MAX_VALUE)))
                .thenCompose(read -> {
                    Map<LetterId, Content> contents = new LinkedHashMap<>();
                    for (long offset : offsets)
                        if (offset < read.endOffset())
                            contents.put(
                                    first.at(offset), ofLetter(read.records().get(offset), read.codec()));
                    return withOriginals ? withOriginals(contents) : CompletableFuture.completedFuture(contents);
                });
    }

    private CompletionStage<Map<LetterId, Content>> withOriginals(Map<LetterId, Content> contents) {
        List<Long> missing = contents.values().stream()
                .filter(content -> content.batch == null && !content.isLost())
                .map(Content::offset)
                .toList();
        if (missing.isEmpty()) return CompletableFuture.completedFuture(contents);
        List<Long> offsets = missing.stream()
                .filter(offset -> offset >= missing.getFirst())
                .sorted()
                .toList();
        return node.deadLetters().client().read(source, offsets, READ_BYTES).thenApply(read -> {
            contents.replaceAll((_, content) -> {
                if (content.batch != null || content.offset < offsets.getFirst() || content.offset >= read.endOffset())
                    return content;
                Record original = read.records().get(content.offset);
                return original == null
                        ? Content.LOST
                        : contentOf(content.offset, original.timestamp(), original, original.headers(), read.codec());
            });
            return contents;
        });
    }

    /// Clients name the offsets to redrive, so this checks that `stored` is a dead letter of this share partition.
    private Content ofLetter(@Nullable Record stored, CompressionType codec) {
        DeadLetter letter = stored == null ? null : DeadLetter.of(stored).orElse(null);
        if (stored == null
                || letter == null
                || !letter.group().equals(groupId)
                || !letter.source().equals(source.topicPartition())
                || letter.offset() > RedrivenJobs.MAX_OFFSET) return Content.LOST;
        if (letter.isCopy())
            return contentOf(letter.offset(), letter.timestampMs(), stored, DeadLetter.originalHeaders(stored), codec);
        LogFacts log = node.sources().apply(source).orElseThrow(Errors.NOT_LEADER_OR_FOLLOWER::exception);
        return isStillAtItsOffset(letter, log) ? new Content(letter.offset(), null) : Content.LOST;
    }

    /// A batch can be built with no other negative timestamp than -1. A large job stays compressed, so that a
    /// worker who does not read its response holds no more memory than for any other record.
    private static Content contentOf(
            long offset, long timestampMs, Record stored, Header[] headers, CompressionType codec) {
        var record = new SimpleRecord(Math.max(-1, timestampMs), stored.key(), stored.value(), headers);
        var compression = Compression.of(stored.sizeInBytes() > READ_BYTES ? codec : CompressionType.NONE);
        return new Content(
                offset,
                MemoryRecords.withRecords(offset, compression.build(), record).buffer());
    }

    private boolean isStillAtItsOffset(DeadLetter letter, LogFacts log) {
        long endOffset = letter.offset() + 1;
        LogPosition position = letter.origin()
                .filter(origin -> !isMirrored(origin.topicId(), log))
                .map(origin ->
                        log.positionInEpoch(endOffset, origin.leaderEpoch()).in(origin.topicId()))
                .orElseGet(() -> log.positionAtTime(endOffset, letter.failedMs()));
        return isInLog(position, log);
    }

    /// A mirror has the same records under another id and other epochs.
    private boolean isMirrored(Uuid topicId, LogFacts log) {
        return node.mirrored().apply(log.topicId()).equals(Optional.of(topicId));
    }

    private static boolean isInLog(LogPosition position, LogFacts log) {
        return switch (Fate.of(position, log)) {
            case Fate.Continues _ -> true;
            case Fate.Renamed renamed -> isInLog(position.in(renamed.topicId()), log);
            case Fate.Diverged _, Fate.Removed _, Fate.OtherTopic _ -> false;
        };
    }
}
