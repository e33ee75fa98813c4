package io.chronik.admin.link;

import java.util.List;

/// A way in which a cluster differs from the source of its link, besides records and group offsets.
///
/// @param kind such as `ACLs` or `schemas`
/// @param text one or two sentences

public record StateDifference(Level level, String kind, String text) {
    public enum Level {
        /// The link should have made both sides equal.
        DIFFERS,
        /// This cluster lacks it, or may lack it, and the link does not copy it.
        MISSING,
        /// Nothing of the source is lost.
        NOTE
    }

    public String describe() {
        return Character.toUpperCase(kind.charAt(0)) + kind.substring(1) + ". " + text;
    }

    /// The kinds of which this cluster may lack something.
    public static List<String> lacking(List<StateDifference> differences) {
        return differences.stream()
                .filter(difference -> difference.level != Level.NOTE)
                .map(StateDifference::kind)
                .distinct()
                .toList();
    }
}
