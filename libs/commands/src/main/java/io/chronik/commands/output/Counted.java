package io.chronik.commands.output;

import java.util.Locale;

/// A count with its noun, for people.
public final class Counted {
    private Counted() {}

    /// Such as `1 row` or `1,200 rows`.
    public static String of(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }
}
