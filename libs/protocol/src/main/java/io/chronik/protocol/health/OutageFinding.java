package io.chronik.protocol.health;

/// Marks a node's finding as an outage that the metadata does not show. Findings travel as lines of text, so the mark
/// is the line's end. Older commands show it as a warning.
public final class OutageFinding {
    private static final String END = "; until then, the partition is unavailable";

    private OutageFinding() {}

    public static String of(String finding) {
        return finding + END;
    }

    public static boolean is(String finding) {
        return finding.endsWith(END);
    }
}
