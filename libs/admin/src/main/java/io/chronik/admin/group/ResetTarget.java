package io.chronik.admin.group;

import io.chronik.protocol.StartPoint;
import java.time.Instant;
import java.util.Locale;

/// Where a group's committed offsets move to.
public sealed interface ResetTarget {
    /// A position in each partition.
    record Place(StartPoint point) implements ResetTarget {}

    /// `by` offsets from the committed one; negative goes back.
    record Shift(long by) implements ResetTarget {}

    /// The offsets from before the last reset.
    record Undo() implements ResetTarget {}

    static ResetTarget parse(String text, Instant now) {
        if (text.equalsIgnoreCase("undo")) return new Undo();
        if (text.toLowerCase(Locale.ROOT).startsWith("shift:")) {
            try {
                return new Shift(Long.parseLong(text.substring("shift:".length())));
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("'" + text + "': expected shift:-10 or shift:+10", e);
            }
        }
        return new Place(StartPoint.parse(text, now));
    }
}
