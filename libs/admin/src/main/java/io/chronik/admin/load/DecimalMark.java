package io.chronik.admin.load;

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

    /// The JSON number, with all its digits, or null if the text is no number with this mark.
    @Nullable
    String toJson(String text) {
        if (text.length() > MAX_CHARS) return null;
        Matcher parts = number.matcher(text);
        if (!parts.matches() || (parts.group(2).isEmpty() && parts.group(4) == null)) return null;
        StringBuilder json = new StringBuilder();
        for (char digit : parts.group(2).toCharArray()) {
            if (digit >= '0' && digit <= '9' && (digit != '0' || !json.isEmpty())) json.append(digit);
        }
        if (json.isEmpty()) json.append('0');
        if (!parts.group(1).isEmpty() && !parts.group(1).equals("+")) json.insert(0, '-');
        if (parts.group(4) != null) json.append('.').append(parts.group(4));
        if (parts.group(5) != null) json.append(parts.group(5));
        return json.toString();
    }
}
