package io.chronik.base;

import java.util.Locale;

/// Checks for conditions that must always hold. They stay enabled in production. A violation stops the component or
/// the process, because continuing would spread the damage.
public final class Invariant {
    private Invariant() {}

    /// A violated invariant. Never caught for control flow.
    public static final class Violation extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        Violation(String message) {
            super(message);
        }
    }

    /// For a message that takes work to build: `if (...) throw Invariant.violated(...)`.
    public static Violation violated(String what) {
        return new Violation(what);
    }

    public static void check(boolean holds, String what) {
        if (!holds) throw new Violation(what);
    }

    /// Like [#check(boolean, String)], but formats the message only if the check fails.
    public static void check(boolean holds, String format, long a, long b) {
        if (!holds) throw new Violation(String.format(Locale.ROOT, format, a, b));
    }
}
