package io.chronik.commands.output;

/// Keeps untrusted text, such as a name or a server's message, on one line, so that it cannot forge a line of
/// output.
public final class OneLine {
    private OneLine() {}

    /// Replaces line breaks and tabs with spaces.
    public static String of(String text) {
        return text.replace("\r\n", " ").replace('\n', ' ').replace('\r', ' ').replace('\t', ' ');
    }
}
