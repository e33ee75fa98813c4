package io.chronik.admin.load;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A way to write numbers. Thousands may be separated by the other mark, a space or an apostrophe.
public enum DecimalMark {
    POINT('.', ','),
    COMMA(',', '.');

    private static final int MAX_CHARS = 400;

    private final char symbol;
    private final Pattern number;

    DecimalMark(char symbol, char thousands) {
        this.symbol = symbol;
        this.number = Pattern.compile("([-+\u2212]?)(\\d*|[1-9]\\d{0,2}([" + thousands
                + " \u00a0\u202f'\u2019])\\d{3}(?:\\3\\d{3})*)(?:[" + symbol + "](\\d+))?([eE][-+]?\\d{1,3})?");
    }

    char symbol() {
        return symbol;
    }

    /// Whether the text is the same integer in JSON, and fits into 64 bits. Most numbers are, and need no pattern.
    static boolean isPlainInteger(String text) {
        if (text.isEmpty() || text.length() > 18 || (text.charAt(0) == '0' && text.length() > 1)) return false;
        for (int i = 0; i < text.length(); i++) if (text.charAt(i) < '0' || text.charAt(i) > '9') return false;
        return true;
    }

    /// The string that stands for a number which JSON lacks, or null for other text.
    static @Nullable String nonFinite(String text) {
        if (text.length() > "-infinity".length()) return null;
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "nan" -> "NaN";
            case "inf", "infinity" -> "Infinity";
            case "-inf", "-infinity" -> "-Infinity";
            default -> null;
        };
    }

    /// The JSON number, with all its digits, or null if the text is no number with this mark.
    @Nullable
    String toJson(String text) {
        if (isPlainInteger(text)) return text;
        if (text.isEmpty() || text.length() > MAX_CHARS || Character.isLetter(text.charAt(0))) return null;
        Matcher parts = number.matcher(text);
        if (!parts.matches() || (parts.group(2).isEmpty() && parts.group(4) == null)) return null;
        StringBuilder json = new StringBuilder();
        for (int i = parts.start(2); i < parts.end(2); i++) {
            char digit = text.charAt(i);
            if (digit >= '0' && digit <= '9' && (digit != '0' || !json.isEmpty())) json.append(digit);
        }
        if (json.isEmpty()) json.append('0');
        if (!parts.group(1).isEmpty() && !parts.group(1).equals("+")) json.insert(0, '-');
        if (parts.group(4) != null) json.append('.').append(parts.group(4));
        if (parts.group(5) != null) json.append(parts.group(5));
        return json.toString();
    }
}
