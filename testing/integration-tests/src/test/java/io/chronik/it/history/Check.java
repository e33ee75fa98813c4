package io.chronik.it.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// One follower of one row, with what it has seen so far.
interface Check {
    /// Lets the follower catch up, and compares it with the row's last scan.
    void compare();

    /// Gives the follower the state that an event can make wrong.
    default void follow() {
        compare();
    }

    /// For a follower that needs no help before the event.
    static Check afterwards(Runnable comparison) {
        return new Check() {
            @Override
            public void compare() {
                comparison.run();
            }

            @Override
            public void follow() {}
        };
    }

    /// Ends a wait at once: a result that claims to be complete must be right the first time.
    static void require(Runnable assertion) {
        try {
            assertion.run();
        } catch (AssertionError e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    static <T> void assertSame(String what, Collection<T> actual, Collection<T> expected) {
        List<T> missing = new ArrayList<>(expected);
        List<T> extra = new ArrayList<>();
        for (T each : actual) if (!missing.remove(each)) extra.add(each);
        if (!missing.isEmpty() || !extra.isEmpty())
            throw new AssertionError(what + ": missing " + missing + ", unexpected " + extra);
    }
}
