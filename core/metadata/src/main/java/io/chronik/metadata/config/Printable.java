package io.chronik.metadata.config;

/// Escapes control characters in user input as `\u001b`, so that a message cannot control a terminal.
public final class Printable {
    private Printable() {}

    public static String text(String text) {
        if (text.chars().noneMatch(Printable::isObeyed)) return text;
        StringBuilder printable = new StringBuilder();
        text.chars().forEach(character -> {
            if (isObeyed(character)) printable.append("\\u%04x".formatted(character));
            else printable.append((char) character);
        });
        return printable.toString();
    }

    /// Includes format characters, some of which reverse the text direction.
    private static boolean isObeyed(int character) {
        return Character.isISOControl(character) || Character.getType(character) == Character.FORMAT;
    }
}
