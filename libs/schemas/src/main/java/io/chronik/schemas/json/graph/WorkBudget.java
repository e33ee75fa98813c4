package io.chronik.schemas.json.graph;

import com.fasterxml.jackson.databind.JsonNode;

/// Bounds the time and the stack of one validation or comparison. A few lines of JSON Schema can demand exponential
/// work, and no check of the schema alone finds all such cases. The budget counts steps of roughly 10 ns rather than
/// time, so that every node decides alike. One thread uses it.
public final class WorkBudget {
    private static final long BASE_STEPS = 500_000;
    private static final long STEPS_PER_CHAR = 200;
    private static final long MAX_STEPS = 50_000_000;

    /// Characters times instructions of the patterns that they are matched against: the worst case of RE2/J.
    private static final long MAX_MATCH_WORK = 100_000_000;

    /// Six keywords for each level of the deepest payload.
    public static final int MAX_DEPTH = 600;

    private long steps;
    private long matchWork = MAX_MATCH_WORK;
    private int depth;

    private WorkBudget(long steps) {
        this.steps = steps;
    }

    public static WorkBudget forValidating(int textChars) {
        return new WorkBudget(Math.min(MAX_STEPS, BASE_STEPS + STEPS_PER_CHAR * textChars));
    }

    public static WorkBudget forComparing() {
        return new WorkBudget(MAX_STEPS);
    }

    /// Arithmetic on a long number, or one with a large exponent, is slow.
    public static long stepsFor(JsonNode value) {
        if (!value.isBigDecimal()) return 0;
        return stepsForDigits((long) value.decimalValue().precision()
                + Math.abs(value.decimalValue().scale()));
    }

    public static long stepsForDigits(long digits) {
        return digits + digits * digits / 64;
    }

    public void spend(long count) {
        steps -= count;
        if (steps < 0) throw new UndecidableException("it takes too many steps");
    }

    /// Only a few of a pattern's instructions are active at once in most patterns, so the steps are an estimate, and
    /// the worst case has a limit of its own.
    void spendOnMatch(int textChars, int instructions) {
        spend(20 + textChars * (4L + instructions / 16));
        matchWork -= (textChars + 1L) * instructions;
        if (matchWork < 0) throw new UndecidableException("its patterns take too many steps");
    }

    public void enter() {
        if (++depth > MAX_DEPTH) throw new UndecidableException("it nests more than " + MAX_DEPTH + " keywords deep");
    }

    public void leave() {
        depth--;
    }
}
