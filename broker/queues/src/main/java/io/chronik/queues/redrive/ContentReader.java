package io.chronik.queues.redrive;

import io.chronik.api.history.Fate;
import io.chronik.api.history.LogFacts;
import io.chronik.api.history.LogPosition;
import io.chronik.api.request.ErrorMapping;
import io.chronik.base.Lane;
import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.queues.deadletter.Selection;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Reads the content of a window's records: from their dead letters, or from the source partition where a dead
/// letter has no copy. It reads only when a consumer is fetching, and one piece at a time. Runs on the queue's
/// lane.
final class ContentReader {
    private static final int READ_BYTES = 256 << 10;
    private static final long RETRY_MS = 250;
    private static final long TRASHED_RETRY_MS = 2_000;
    private static final long UNREADABLE_RETRY_MS = 60_000;

    private final RedriveContext node;
    private final String groupId;
    private final TopicIdPartition source;
    private final Lane lane;
    private final RedriveWindow window;
    private final Runnable onChange;
    private boolean isReading;

    ContentReader(
            RedriveContext node,
            String groupId,
            TopicIdPartition source,
            Lane lane,
            RedriveWindow window,
            Runnable onChange) {
        this.node = node;
        this.groupId = groupId;
        this.source = source;
        this.lane = lane;
        this.window = window;
        this.onChange = onChange;
    }

    /// Starts to read the first records that lack only their content.
    void readNext() {
        if (isReading) return;
        List<RedrivenRecord> missing = window.deliverable(lane.nowMs()).stream()
                .filter(record -> record.content == null)
                .toList();
        if (missing.isEmpty()) return;
        isReading = true;
        RedrivenRecord first = missing.getFirst();
        List<RedrivenRecord> wanted = missing.stream()
                .filter(record -> record.isReadFromSource == first.isReadFromSource
                        && record.letter.at(0).equals(first.letter.at(0))
                        && positionOf(record) >= positionOf(first))
                .toList();
        Optional<TopicIdPartition> from = first.isReadFromSource ? Optional.of(source) : node.partitionOf(first.letter);
        if (from.isEmpty()) {
            lane.execute(() -> onRead(wanted, Selection.deletedBefore(Long.MAX_VALUE)));
            return;
        }
        List<Long> offsets =
                wanted.stream().map(ContentReader::positionOf).sorted().toList();
        var _ = node.deadLetters()
                .client()
                .read(from.get(), offsets, READ_BYTES)
                .whenComplete((read, failure) -> lane.execute(() -> {
                    if (failure == null) onRead(wanted, read);
                    else onFailed(wanted, failure);
                }));
    }

    private static long positionOf(RedrivenRecord record) {
        return record.isReadFromSource ? record.offset : record.letter.offset();
    }

    private void onRead(List<RedrivenRecord> wanted, Selection read) {
        int lost = 0;
        for (RedrivenRecord record : wanted) {
            if (positionOf(record) >= read.endOffset()) continue;
            Record stored = read.records().get(positionOf(record));
            if (stored != null && record.isReadFromSource) onContent(record, contentOf(stored));
            else if (stored == null || !onLetter(record, stored)) {
                window.onLost(record);
                lost++;
            }
        }
        if (lost > 0) node.report().onLost(groupId, source, lost);
        isReading = false;
        onChange.run();
    }

    private void onContent(RedrivenRecord record, SimpleRecord content) {
        window.onContentRead(
                record, content, lane.nowMs(), node.deadLetters().clock().nowMs());
    }

    /// A batch can be built with no other negative timestamp than -1.
    private static SimpleRecord contentOf(Record original) {
        return new SimpleRecord(
                Math.max(-1, original.timestamp()), original.key(), original.value(), original.headers());
    }

    /// Returns false if `stored` is not a dead letter of this share partition, or its job is lost. Clients name the
    /// offsets to redrive, so that is checked here.
    private boolean onLetter(RedrivenRecord record, Record stored) {
        DeadLetter letter = DeadLetter.of(stored).orElse(null);
        if (letter == null
                || !letter.group().equals(groupId)
                || !letter.source().equals(source.topicPartition())) return false;
        if (!letter.isCopy()) {
            LogFacts log = node.sources().apply(source).orElse(null);
            if (log == null) return true; // The next leader reads it.
            if (!isStillAtItsOffset(letter, log)) return false;
        }
        window.onLetterRead(record, letter.offset(), lane.nowMs());
        record.isReadFromSource = !letter.isCopy();
        if (letter.isCopy()) {
            onContent(
                    record,
                    new SimpleRecord(
                            letter.timestampMs(), stored.key(), stored.value(), DeadLetter.originalHeaders(stored)));
        }
        return true;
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

    /// A record that can never be read, or whose topic is in the trash, must not hold up those behind it.
    private void onFailed(List<RedrivenRecord> wanted, Throwable failure) {
        Errors error = ErrorMapping.of(failure);
        if (error == Errors.CORRUPT_MESSAGE || error == Errors.MESSAGE_TOO_LARGE)
            postpone(wanted.getFirst(), UNREADABLE_RETRY_MS);
        if (error == Errors.UNKNOWN_TOPIC_ID) wanted.forEach(record -> postpone(record, TRASHED_RETRY_MS));
        node.report().onFailure(groupId, source, "cannot read redriven records; retrying", error);
        lane.after(RETRY_MS, () -> {
            isReading = false;
            onChange.run();
        });
    }

    private void postpone(RedrivenRecord record, long delayMs) {
        record.untilMs = lane.nowMs() + delayMs;
        record.wasRead = true;
    }
}
