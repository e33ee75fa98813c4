package io.chronik.admin.record;

/// Abandons a step that would hold more than [Search#SMALL_BYTES] without permission. The step is repeated later.
final class LargeDataException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private LargeDataException() {
        super(null, null, false, false);
    }

    static void check(long heldBytes, Search.Budget budget) {
        if (heldBytes > Search.SMALL_BYTES && !budget.allowsLargeData()) throw new LargeDataException();
    }
}
