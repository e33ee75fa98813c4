package io.chronik.base;

import java.util.Locale;
import java.util.Optional;

/// Checks for conditions that must always hold. They stay enabled in production. A violation stops the component or
/// the process, because continuing would spread the damage. A check comes before its step is stored or acknowledged,
/// and no input of a client, a peer or a damaged file may be able to fail it.
public final class Invariant {
    private Invariant() {}

    /// A violated invariant. Never caught for control flow.
    public static final class Violation extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        Violation(String message) {
            super(message);
        }
    }

    /// The exception for a message that takes work to build: `if (...) throw Invariant.violated(...)`.
    public static Violation violated(String what) {
        return new Violation(what);
    }

    /// The violation that `failure` is, or was caused by.
    public static Optional<Violation> violationIn(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause())
            if (cause instanceof Violation violation) return Optional.of(violation);
        return Optional.empty();
    }

    public static void check(boolean holds, String what) {
        if (!holds) throw new Violation(what);
    }

    /// Like [#check(boolean, String)], but formats the message only if the check fails.
    public static void check(boolean holds, String format, long a, long b) {
        if (!holds) throw new Violation(String.format(Locale.ROOT, format, a, b));
    }
}
