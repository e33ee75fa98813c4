package io.chronik.host.text;

/// Strips the invisible characters that come with text copied from web pages and documents: all kinds of spaces,
/// and zero-width marks.
final class InvisibleCharacters {
    private InvisibleCharacters() {}

    static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isBlank(text.charAt(start))) start++;
        while (start < end && isBlank(text.charAt(end - 1))) end--;
        return text.substring(start, end);
    }

    private static boolean isBlank(char character) {
        return Character.isWhitespace(character)
                || Character.isSpaceChar(character)
                || Character.getType(character) == Character.FORMAT;
    }
}
