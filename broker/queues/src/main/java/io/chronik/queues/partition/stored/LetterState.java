package io.chronik.queues.partition.stored;

/// The stored state of a dead letter, as one unsigned byte. It only rises, so a write that arrives late or twice
/// does no harm.
///
/// | value | the dead letter |
/// |---|---|
/// | 0 | was not returned |
/// | 1 + n | waits for the group, after n deliveries |
/// | 64 + 2n, plus 1 if rejected | has failed again after n deliveries, and waits for its new dead letter |
/// | 255 | is finished |
public final class LetterState {
    public static final int NOT_RETURNED = 0;
    public static final int RETURNED = 1;
    public static final int FINISHED = 255;

    private static final int FAILED = 64;
    private static final int MAX_DELIVERIES = 62;

    private LetterState() {}

    public static int waiting(int deliveryCount) {
        return RETURNED + Math.min(deliveryCount, MAX_DELIVERIES);
    }

    public static int failed(int deliveryCount, boolean rejected) {
        return FAILED + 2 * Math.min(deliveryCount, MAX_DELIVERIES) + (rejected ? 1 : 0);
    }

    public static boolean isUnfinished(int state) {
        return state != NOT_RETURNED && state != FINISHED;
    }

    public static boolean hasFailed(int state) {
        return state >= FAILED && state != FINISHED;
    }

    /// Call it for an unfinished state.
    public static int deliveryCount(int state) {
        return hasFailed(state) ? (state - FAILED) / 2 : state - RETURNED;
    }
}
