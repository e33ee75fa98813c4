package io.chronik.queues.partition;

import static io.chronik.queues.partition.Acknowledgement.REJECT;
import static io.chronik.queues.partition.Acknowledgement.RELEASE;
import static io.chronik.queues.partition.Acknowledgement.RENEW;
import static io.chronik.queues.partition.Tuning.LOCK_MS;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a share partition may do with each record, in the most direct form: one entry per offset, and a copy of all
/// entries for each write.
final class RecordModel {
    private final Tuning tuning;
    private final List<Facts> facts = new ArrayList<>();
    private List<Progress> progress = new ArrayList<>();
    private List<Progress> confirmed = List.of();

    /// False once a setting has changed in a way that suspends the guarantee for the records of the time.
    boolean checksOrder = true;

    boolean checksDueTimes = true;
    boolean checksBackoff = true;

    private static final class Facts {
        final @Nullable String key;
        final long dueMs;
        final boolean invalidDue;
        boolean exists;

        Facts(@Nullable String key, long dueMs, boolean invalidDue, boolean exists) {
            this.key = key;
            this.dueMs = dueMs;
            this.invalidDue = invalidDue;
            this.exists = exists;
        }
    }

    enum Phase {
        AVAILABLE,
        ACQUIRED,
        ARCHIVING,
        FINISHED
    }

    /// `timeMs` is the end of the lock or of the back-off.
    record Progress(Phase phase, int deliveryCount, String memberId, long timeMs) {
        static final Progress NEW = new Progress(Phase.AVAILABLE, 0, "", 0);

        Progress in(Phase next) {
            return new Progress(next, deliveryCount, "", 0);
        }

        Progress undelivered() {
            return phase == Phase.ACQUIRED ? new Progress(Phase.AVAILABLE, deliveryCount - 1, "", 0) : this;
        }
    }

    RecordModel(Tuning tuning) {
        this.tuning = tuning;
    }

    void append(@Nullable String key, long dueMs, boolean invalidDue, boolean exists) {
        facts.add(new Facts(key, dueMs, invalidDue, exists));
        progress.add(Progress.NEW);
    }

    void remove(long firstOffset, long lastOffset) {
        for (long offset = firstOffset; offset <= lastOffset; offset++) facts.get((int) offset).exists = false;
    }

    void deliver(int offset, int deliveryCount, String memberId, long nowMs) {
        Facts record = facts.get(offset);
        Progress before = progress.get(offset);
        require(record.exists, offset, "has no record");
        require(before.phase() == Phase.AVAILABLE, offset, "is delivered while " + before);
        require(deliveryCount == before.deliveryCount() + 1, offset, "has count " + deliveryCount + " after " + before);
        require(!checksBackoff || nowMs >= before.timeMs(), offset, "is delivered during its back-off");
        require(!checksDueTimes || !tuning.delay || nowMs >= record.dueMs, offset, "is delivered early");
        if (checksOrder && tuning.keyOrder && record.key != null) {
            for (int earlier = 0; earlier < offset; earlier++) {
                if (!facts.get(earlier).exists || !record.key.equals(facts.get(earlier).key)) continue;
                boolean done =
                        earlier < confirmed.size() && confirmed.get(earlier).phase() == Phase.FINISHED;
                require(done, offset, "overtakes " + earlier);
            }
        }
        progress.set(offset, new Progress(Phase.ACQUIRED, deliveryCount, memberId, nowMs + LOCK_MS));
    }

    List<Integer> heldBy(String memberId) {
        List<Integer> offsets = new ArrayList<>();
        for (int offset = 0; offset < progress.size(); offset++) {
            if (progress.get(offset).memberId().equals(memberId)) offsets.add(offset);
        }
        return offsets;
    }

    void acknowledge(int offset, byte type, long nowMs) {
        Progress held = progress.get(offset);
        Progress givenUp = held.in(tuning.deadLetters ? Phase.ARCHIVING : Phase.FINISHED);
        int count = held.deliveryCount();
        Progress retried = new Progress(Phase.AVAILABLE, count, "", nowMs + tuning.backoff.afterFailures(count - 1));
        progress.set(
                offset,
                switch (type) {
                    case RELEASE -> count >= tuning.deliveryCountLimit ? givenUp : retried;
                    case REJECT -> givenUp;
                    case RENEW -> new Progress(Phase.ACQUIRED, count, held.memberId(), nowMs + LOCK_MS);
                    default -> held.in(Phase.FINISHED);
                });
    }

    void undeliver(int offset) {
        progress.set(offset, progress.get(offset).undelivered());
    }

    void expireLocks(long nowMs) {
        for (int offset = 0; offset < progress.size(); offset++) {
            Progress now = progress.get(offset);
            if (now.phase() == Phase.ACQUIRED && now.timeMs() <= nowMs) acknowledge(offset, RELEASE, nowMs);
        }
    }

    void moveLogStart(long logStartOffset) {
        remove(0, logStartOffset - 1);
        for (int offset = 0; offset < logStartOffset; offset++) {
            Progress now = progress.get(offset);
            if (now.phase() != Phase.ARCHIVING) progress.set(offset, now.in(Phase.FINISHED));
        }
    }

    void deadLetter(int offset) {
        Progress before = progress.get(offset);
        boolean invalid = facts.get(offset).invalidDue && before.deliveryCount() == 0;
        require(before.phase() == Phase.ARCHIVING || invalid, offset, "is dead-lettered while " + before);
        progress.set(offset, before.in(Phase.FINISHED));
    }

    List<Progress> snapshot() {
        return progress.stream().map(Progress::undelivered).toList();
    }

    void confirm(List<Progress> snapshot) {
        confirmed = snapshot;
    }

    void load(List<Progress> snapshot) {
        confirmed = snapshot;
        progress = new ArrayList<>(snapshot);
        while (progress.size() < facts.size()) progress.add(Progress.NEW);
    }

    long count(Phase phase) {
        return progress.stream().filter(entry -> entry.phase() == phase).count();
    }

    void requireAllFinished() {
        for (int offset = 0; offset < progress.size(); offset++) {
            Phase phase = progress.get(offset).phase();
            boolean gone = !facts.get(offset).exists && phase == Phase.AVAILABLE;
            require(phase == Phase.FINISHED || gone, offset, "is lost while " + progress.get(offset));
        }
    }

    private static void require(boolean holds, int offset, String problem) {
        if (!holds) throw new AssertionError("offset " + offset + " " + problem);
    }
}
