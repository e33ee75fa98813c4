package io.chronik.queues.redrive;

import io.chronik.queues.partition.Acknowledgement;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.partition.scan.DueTime;
import io.chronik.queues.partition.scan.RecordScan;
import io.chronik.queues.redrive.LedgerRequest.Entry;
import io.chronik.queues.redrive.RedrivenRecord.Phase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// The returned dead letters of one share partition that its leader is working on: who holds them, and what the
/// ledger has yet to be told. Locks, back-off and the delivery limit follow the group's settings. Pure; not
/// thread-safe.
final class RedriveWindow {
    /// Most operations look at every record.
    private static final int MAX_RECORDS = 1_000;

    /// Due times are in wall-clock time, which can jump. So a delayed record is read again after this long.
    private static final long MAX_DELAY_MS = 60_000;

    private final NavigableMap<LetterId, RedrivenRecord> records = new TreeMap<>();
    private final LongPredicate isKeyInFlight;
    private QueueSettings settings;

    /// @param isKeyInFlight of the share partition's own records
    RedriveWindow(QueueSettings settings, LongPredicate isKeyInFlight) {
        this.settings = settings;
        this.isKeyInFlight = isKeyInFlight;
    }

    /// Without a dead-letter topic, failed records are delivered again.
    void configure(QueueSettings changed) {
        boolean delayChanged = !changed.delay().equals(settings.delay());
        settings = changed;
        for (RedrivenRecord record : records.values()) {
            if (delayChanged && record.phase == Phase.WAITING && record.deliveryCount == 0) {
                record.content = null;
                record.untilMs = Long.MIN_VALUE;
            }
            boolean hasFailed = record.phase == Phase.FAILED || record.phase == Phase.COPYING;
            if (hasFailed && !changed.deadLetters()) record.phase = Phase.WAITING;
        }
    }

    int capacity() {
        return Math.min(MAX_RECORDS, settings.maxRecordLocks());
    }

    int size() {
        return records.size();
    }

    /// The records that are not finished.
    long openCount() {
        return records.values().stream()
                .filter(record -> record.phase != Phase.FINISHED)
                .count();
    }

    boolean ordersKeys() {
        return settings.keyOrder();
    }

    /// A record keeps its key until the ledger has stored its end.
    Set<Long> keyHashes() {
        if (!settings.keyOrder() || records.isEmpty()) return Set.of();
        Set<Long> hashes = new HashSet<>();
        for (RedrivenRecord record : records.values()) if (record.hasKey()) hashes.add(record.keyHash);
        return hashes;
    }

    boolean hasUnreadKeys() {
        return !records.isEmpty()
                && records.values().stream().anyMatch(record -> record.phase == Phase.WAITING && !record.wasRead);
    }

    /// Whether nothing moves until a record is due or readable.
    boolean isPostponed(long nowMs) {
        return records.values().stream().anyMatch(record -> record.deliveryCount == 0 && record.untilMs > nowMs)
                && isAtRest()
                && deliverable(nowMs).isEmpty();
    }

    boolean isAtRest() {
        return records.values().stream().allMatch(record -> record.phase == Phase.WAITING && record.isDurable());
    }

    // ---- The ledger ----

    List<Entry> changes() {
        return records.values().stream()
                .filter(record -> !record.isDurable())
                .map(record -> new Entry(record.letter, record.state()))
                .toList();
    }

    /// The ledger has stored `changes`, and has `taken` as its first unfinished letters.
    void onExchanged(List<Entry> changes, List<Entry> taken) {
        for (Entry change : changes) {
            RedrivenRecord record = records.get(change.letter());
            if (record != null) record.storedState = change.state();
            if (change.state() == LetterState.FINISHED) records.remove(change.letter());
        }
        for (Entry entry : taken) {
            if (size() < capacity()) records.computeIfAbsent(entry.letter(), _ -> new RedrivenRecord(entry));
        }
        configure(settings);
    }

    /// Returns whether there were any.
    boolean forget(Predicate<LetterId> isForgotten) {
        return records.keySet().removeIf(isForgotten);
    }

    /// The records that need a new dead letter from now on.
    List<RedrivenRecord> startCopying() {
        List<RedrivenRecord> failed = records.values().stream()
                .filter(record -> record.phase == Phase.FAILED && record.isDurable())
                .toList();
        for (RedrivenRecord record : failed) record.phase = Phase.COPYING;
        return failed;
    }

    void onCopied(LetterId first, LetterId last) {
        for (RedrivenRecord record : records.subMap(first, true, last, true).values()) {
            if (record.phase == Phase.COPYING) record.phase = Phase.FINISHED;
        }
    }

    // ---- Delivery ----

    /// The records that may be delivered once their content is there, in the order of their dead letters. A
    /// record can have several dead letters, and since clients acknowledge by offset, only one is acquired at a
    /// time.
    List<RedrivenRecord> deliverable(long nowMs) {
        Set<Long> busyKeys = new HashSet<>();
        Set<Long> heldOffsets = new HashSet<>();
        for (RedrivenRecord record : records.values()) {
            if (record.phase != Phase.WAITING && record.hasKey()) busyKeys.add(record.keyHash);
            if (record.phase == Phase.ACQUIRED) heldOffsets.add(record.offset);
        }
        List<RedrivenRecord> deliverable = new ArrayList<>();
        for (RedrivenRecord record : records.values()) {
            if (record.phase != Phase.WAITING) continue;
            boolean isFirstOfKey = !settings.keyOrder()
                    || !record.hasKey()
                    || (busyKeys.add(record.keyHash) && !isKeyInFlight.test(record.keyHash));
            if (isFirstOfKey && record.untilMs <= nowMs && !heldOffsets.contains(record.offset))
                deliverable.add(record);
            else record.content = null;
        }
        return deliverable;
    }

    /// The end of a back-off is not stored, so a new leader starts the wait again.
    void onLetterRead(RedrivenRecord record, long offset, long nowMs) {
        if (record.offset == RedrivenRecord.UNKNOWN && record.deliveryCount > 0) backOff(record, nowMs);
        record.offset = offset;
    }

    void onContentRead(RedrivenRecord record, SimpleRecord content, long nowMs, long wallClockMs) {
        record.keyHash = RecordScan.hash(content.key());
        record.wasRead = true;
        if (record.phase != Phase.WAITING) return;
        long dueMs = settings.delay().enabled()
                ? DueTime.of(content.headers(), settings.delay().header())
                : DueTime.NONE;
        if (dueMs <= wallClockMs) record.content = content;
        else record.untilMs = Math.max(record.untilMs, nowMs + Math.min(dueMs - wallClockMs, MAX_DELAY_MS));
    }

    /// The record's content no longer exists.
    void onLost(RedrivenRecord record) {
        record.phase = Phase.FINISHED;
    }

    /// Returns the acquired records by offset; the caller takes their content.
    NavigableMap<Long, RedrivenRecord> acquire(
            String memberId, int maxRecords, int maxBytes, boolean atLeastOne, long nowMs) {
        NavigableMap<Long, RedrivenRecord> acquired = new TreeMap<>();
        long leftBytes = maxBytes;
        for (RedrivenRecord record : deliverable(nowMs)) {
            SimpleRecord content = record.content;
            if (content == null || acquired.containsKey(record.offset)) continue;
            leftBytes -= DeliveryBatches.sizeBytes(content);
            // As in Kafka, the last attempt goes alone, so that one bad record does not use up those of others.
            boolean isLastAttempt =
                    record.deliveryCount > 0 && record.deliveryCount + 1 >= settings.deliveryCountLimit();
            if (acquired.isEmpty() ? leftBytes < 0 && !atLeastOne : leftBytes < 0 || isLastAttempt) break;
            record.phase = Phase.ACQUIRED;
            record.memberId = memberId;
            record.deliveryCount++;
            record.untilMs = nowMs + settings.lockDurationMs();
            acquired.put(record.offset, record);
            if (isLastAttempt || acquired.size() >= maxRecords) break;
        }
        return acquired;
    }

    /// Applies the acknowledgements of redriven records, and returns the others. Empty if one is for a redriven
    /// record that the member does not hold, or is doubled; nothing has changed then.
    Optional<List<Acknowledgement>> acknowledge(String memberId, List<Acknowledgement> batches, long nowMs) {
        advance(nowMs);
        NavigableMap<Long, RedrivenRecord> delivered = new TreeMap<>();
        for (RedrivenRecord record : records.values()) {
            if (record.deliveryCount == 0 || record.offset == RedrivenRecord.UNKNOWN) continue;
            if (record.phase == Phase.ACQUIRED) delivered.put(record.offset, record);
            else delivered.putIfAbsent(record.offset, record);
        }
        List<Acknowledgement> others = new ArrayList<>();
        NavigableMap<Long, Runnable> changes = new TreeMap<>();
        for (Acknowledgement batch : batches) {
            long from = batch.firstOffset();
            for (RedrivenRecord record :
                    delivered.subMap(from, true, batch.lastOffset(), true).values()) {
                byte type = part(batch, record.offset, record.offset).types().getFirst();
                if (record.phase != Phase.ACQUIRED || !record.memberId.equals(memberId)) return Optional.empty();
                if (type == Acknowledgement.RENEW && !settings.renewEnabled()) return Optional.empty();
                if (from < record.offset) others.add(part(batch, from, record.offset - 1));
                if (changes.put(record.offset, () -> apply(record, type, nowMs)) != null) return Optional.empty();
                from = record.offset + 1;
            }
            if (from <= batch.lastOffset()) others.add(part(batch, from, batch.lastOffset()));
        }
        changes.values().forEach(Runnable::run);
        return Optional.of(others);
    }

    private static Acknowledgement part(Acknowledgement batch, long firstOffset, long lastOffset) {
        List<Byte> types = batch.types();
        if (types.size() > 1) {
            int from = (int) (firstOffset - batch.firstOffset());
            types = types.subList(from, from + (int) (lastOffset - firstOffset) + 1);
        }
        return new Acknowledgement(firstOffset, lastOffset, types);
    }

    private void apply(RedrivenRecord record, byte type, long nowMs) {
        switch (type) {
            case Acknowledgement.RENEW -> record.untilMs = nowMs + settings.lockDurationMs();
            case Acknowledgement.RELEASE -> release(record, nowMs);
            case Acknowledgement.REJECT -> giveUp(record, true);
            default -> record.phase = Phase.FINISHED;
        }
    }

    void release(String memberId, boolean usesAttempt, long nowMs) {
        for (RedrivenRecord record : records.values()) {
            if (record.phase != Phase.ACQUIRED || !record.memberId.equals(memberId)) continue;
            if (usesAttempt) release(record, nowMs);
            else {
                record.phase = Phase.WAITING;
                record.deliveryCount--;
                record.untilMs = nowMs;
            }
        }
    }

    /// Releases the records whose lock has expired.
    void advance(long nowMs) {
        for (RedrivenRecord record : records.values()) {
            if (record.phase == Phase.ACQUIRED && record.untilMs <= nowMs) release(record, nowMs);
        }
    }

    /// When the next lock or back-off ends, or `Long.MAX_VALUE`.
    long nextDeadlineMs(long nowMs) {
        long deadlineMs = Long.MAX_VALUE;
        for (RedrivenRecord record : records.values()) {
            boolean isTimed =
                    record.phase == Phase.ACQUIRED || (record.phase == Phase.WAITING && record.untilMs > nowMs);
            if (isTimed) deadlineMs = Math.min(deadlineMs, record.untilMs);
        }
        return deadlineMs;
    }

    private void release(RedrivenRecord record, long nowMs) {
        if (record.deliveryCount >= settings.deliveryCountLimit()) giveUp(record, false);
        else {
            record.phase = Phase.WAITING;
            backOff(record, nowMs);
        }
    }

    private void backOff(RedrivenRecord record, long nowMs) {
        record.untilMs = nowMs + settings.backoffMs(record.deliveryCount, record.letter.offset());
    }

    private void giveUp(RedrivenRecord record, boolean rejected) {
        record.phase = settings.deadLetters() ? Phase.FAILED : Phase.FINISHED;
        record.wasRejected = rejected;
    }
}
