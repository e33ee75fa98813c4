package io.chronik.server.text;

/// What can not be seen at the ends of a text, and comes with text that is copied from web pages and documents: spaces
/// of all kinds, and marks without a width.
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
