package io.chronik.queues.partition;

import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static io.chronik.queues.partition.Acknowledgement.GAP;
import static io.chronik.queues.partition.Acknowledgement.REJECT;
import static io.chronik.queues.partition.Acknowledgement.RELEASE;
import static io.chronik.queues.partition.Acknowledgement.RENEW;
import static io.chronik.queues.partition.MemoryLog.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Backoff;
import io.chronik.queues.partition.AcknowledgeResult.Applied;
import io.chronik.queues.partition.QueueSettings.Limits;
import io.chronik.queues.partition.stored.StateWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Random consumers, failed and late writes, failovers, retention, compaction and changes of settings, checked against
/// [RecordModel]. `-Dtest.scale=N` runs N times as many seeds.
class SharePartitionModelTest {
    private static final int SEEDS = 300 * Integer.getInteger("test.scale", 1);
    private static final int STEPS = 250;
    private static final List<String> MEMBERS = List.of("a", "b", "c");
    private static final List<Byte> TYPES = List.of(ACCEPT, ACCEPT, ACCEPT, RELEASE, RELEASE, REJECT, RENEW, GAP);

    @Test
    void someSeedsPass() {
        run(20);
    }

    @Test
    @Tag("slow")
    void noRecordIsLostRepeatedEarlyOrOutOfOrder() {
        run(SEEDS);
    }

    private static void run(int seeds) {
        for (int seed = 0; seed < seeds; seed++) {
            try {
                new History(seed).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private record Write(StateWrite write, List<RecordModel.Progress> snapshot) {}

    private static final class History {
        private final Random random;
        private final DrivenPartition queue;
        private final RecordModel model;
        private final boolean reconfigures;
        private final List<long[]> batches = new ArrayList<>();
        private final List<DeadLetterRange> letters = new ArrayList<>();
        private final List<Write> timedOut = new ArrayList<>();
        private List<RecordModel.Progress> stored = List.of();
        private long storedSequence;
        private @Nullable Write inFlight;

        History(int seed) {
            random = new Random(seed * 0x9e3779b97f4a7c15L);
            queue = new DrivenPartition(tuning -> {
                tuning.deliveryCountLimit = 2 + random.nextInt(4);
                tuning.maxRecordLocks = 1 + random.nextInt(30);
                if (random.nextInt(5) == 0) tuning.window = QueueSettings.Window.OFFSETS;
                tuning.deadLetters = random.nextBoolean();
                tuning.backoff = random.nextBoolean() ? Backoff.OFF : new Backoff(2_000, 9_000);
                tuning.delay = random.nextInt(3) > 0;
                tuning.keyOrder = random.nextBoolean();
                tuning.limits = random.nextInt(4) == 0 ? new Limits(5, 2, true) : Limits.DEFAULTS;
            });
            queue.log.batchesPerRead = 1 + random.nextInt(5);
            model = new RecordModel(queue.tuning);
            reconfigures = random.nextInt(3) == 0;
        }

        void run() {
            for (int step = 0; step < STEPS; step++) {
                step();
                assertThat(queue.status().records().inFlight()).isEqualTo(model.count(RecordModel.Phase.ACQUIRED));
            }
            drain();
            model.requireAllFinished();
            assertThat(queue.partition.startOffset()).isEqualTo(queue.log.endOffset);
        }

        private void step() {
            String member = MEMBERS.get(random.nextInt(MEMBERS.size()));
            int choice = random.nextInt(100);
            if (choice < 15) append();
            else if (choice < 35) fetch(member);
            else if (choice < 52) acknowledge(member, TYPES);
            else if (choice < 74) write(random.nextInt(5) > 0);
            else if (choice < 82) sleep(random.nextInt(8_000));
            else if (choice < 84) queue.restoreOnce();
            else if (choice < 86)
                queue.setReadableOffset(random.nextBoolean() ? 0 : random.nextLong(queue.log.endOffset + 1));
            else if (choice < 90) copyDeadLetters();
            else if (choice < 92) endSession(member);
            else if (choice < 94) failOver();
            else if (choice < 96) deliverTimedOutWrite();
            else if (choice < 97) removeRecords();
            else if (choice < 98) queue.partition.setMemoryAvailable(random.nextBoolean());
            else if (reconfigures) reconfigure();
        }

        private void append() {
            SimpleRecord[] records = new SimpleRecord[1 + random.nextInt(8)];
            boolean transactional = random.nextInt(6) == 0;
            boolean commit = !transactional || random.nextBoolean();
            for (int i = 0; i < records.length; i++) {
                String key = random.nextBoolean() ? null : "k" + random.nextInt(1 + random.nextInt(8));
                boolean invalid = random.nextInt(30) == 0;
                long dueMs = invalid || random.nextBoolean() ? 0 : queue.nowMs + 1_000 * (random.nextInt(120) - 10L);
                Object due = dueMs == 0 ? null : dueMs;
                records[i] = record(key, invalid ? "soon" : due);
                model.append(key, dueMs, invalid, commit);
            }
            batches.add(new long[] {queue.log.endOffset, queue.log.endOffset + records.length - 1});
            if (transactional) {
                queue.log.appendTransaction(commit, records);
                model.append(null, 0, false, false);
            } else {
                queue.log.append(records);
            }
        }

        private void fetch(String member) {
            int maxRecords = 1 + random.nextInt(12);
            boolean recordLimit = random.nextBoolean();
            Acquisition acquisition = new Acquisition(member, maxRecords, 1 + random.nextInt(8), recordLimit);
            long previous = -1;
            for (AcquiredRange range : queue.fetch(acquisition)) {
                assertThat(range.firstOffset()).isGreaterThan(previous);
                previous = range.lastOffset();
                for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                    model.deliver((int) offset, range.deliveryCount(), member, queue.nowMs);
                }
            }
            if (recordLimit) assertThat(acquisition.count()).isLessThanOrEqualTo(maxRecords);
        }

        private void acknowledge(String member, List<Byte> types) {
            List<Acknowledgement> sent = new ArrayList<>();
            for (int offset : model.heldBy(member)) {
                if (random.nextInt(4) == 0) continue;
                byte type = types.get(random.nextInt(types.size()));
                sent.add(Acknowledgement.of(offset, offset, type));
                model.acknowledge(offset, type, queue.nowMs);
            }
            assertThat(queue.partition.acknowledge(member, sent, queue.nowMs)).isInstanceOf(Applied.class);
        }

        private void endSession(String member) {
            boolean usesAttempt = random.nextBoolean();
            for (int offset : model.heldBy(member)) {
                if (usesAttempt) model.acknowledge(offset, RELEASE, queue.nowMs);
                else model.undeliver(offset);
            }
            queue.partition.releaseMember(member, usesAttempt, queue.nowMs);
        }

        private void sleep(long durationMs) {
            queue.sleep(durationMs);
            model.expireLocks(queue.nowMs);
        }

        /// Ends the write in flight, and starts the next.
        private void write(boolean succeeds) {
            Write ended = inFlight;
            if (ended != null && succeeds) {
                store(ended);
                model.confirm(ended.snapshot());
                queue.partition.onWritten(queue.nowMs);
            } else if (ended != null) {
                timedOut.add(ended);
                queue.partition.onWriteFailed();
            }
            inFlight = queue.partition
                    .nextWrite()
                    .map(write -> new Write(write, model.snapshot()))
                    .orElse(null);
        }

        private void deliverTimedOutWrite() {
            if (!timedOut.isEmpty()) store(timedOut.remove(random.nextInt(timedOut.size())));
        }

        private void store(Write write) {
            queue.store.apply(write.write());
            if (write.write().sequence() < storedSequence) return;
            storedSequence = write.write().sequence();
            stored = write.snapshot();
        }

        private void copyDeadLetters() {
            letters.addAll(queue.partition.takeDeadLetters());
            while (!letters.isEmpty() && random.nextInt(4) > 0) {
                DeadLetterRange range = letters.remove(random.nextInt(letters.size()));
                for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                    model.deadLetter((int) offset);
                }
                queue.partition.onDeadLettered(range.firstOffset(), range.lastOffset(), queue.nowMs);
            }
        }

        private void failOver() {
            if (inFlight != null && random.nextBoolean()) store(inFlight);
            inFlight = null;
            timedOut.clear();
            letters.clear();
            storedSequence = 0;
            queue.failOver();
            model.load(stored);
            model.moveLogStart(queue.log.startOffset);
        }

        private void removeRecords() {
            if (batches.isEmpty()) return;
            if (random.nextBoolean()) {
                long[] batch = batches.remove(random.nextInt(batches.size()));
                queue.log.compact(batch[1]);
                model.remove(batch[0], batch[1]);
            } else {
                queue.moveLogStart(Math.min(queue.log.endOffset, queue.log.startOffset + random.nextInt(20)));
                model.moveLogStart(queue.log.startOffset);
            }
        }

        private void reconfigure() {
            queue.configure(tuning -> {
                switch (random.nextInt(5)) {
                    case 0 -> {
                        tuning.delay = !tuning.delay;
                        model.checksDueTimes = false;
                    }
                    case 1 -> {
                        tuning.keyOrder = !tuning.keyOrder;
                        // Records that are in the due index join their key only when they are due.
                        model.checksOrder &= !tuning.delay && model.checksDueTimes;
                    }
                    case 2 -> {
                        tuning.backoff = random.nextBoolean() ? Backoff.OFF : new Backoff(500, 20_000);
                        model.checksBackoff = false;
                    }
                    case 3 -> tuning.retentionMs++;
                    default -> tuning.maxRecordLocks = 1 + random.nextInt(30);
                }
            });
        }

        private void drain() {
            queue.setReadableOffset(0);
            for (int round = 0;
                    queue.status().records().unfinished() > 0 || queue.status().restoring();
                    round++) {
                assertThat(round).as("rounds until %s is empty", queue.status()).isLessThan(5_000);
                if (random.nextInt(40) == 0) failOver();
                queue.restore();
                fetch("a");
                acknowledge("a", List.of(ACCEPT));
                write(true);
                copyDeadLetters();
                write(true);
                sleep(3_000);
            }
        }
    }
}
