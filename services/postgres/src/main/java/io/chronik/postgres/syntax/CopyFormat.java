package io.chronik.postgres.syntax;

import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// How COPY writes its rows.
///
/// @param alwaysQuoted the names of columns, or `*`
public record CopyFormat(
        Format format,
        boolean hasHeader,
        char delimiter,
        String nullText,
        char quote,
        char escape,
        Set<String> alwaysQuoted) {
    private static final Set<String> OF_TEXT = Set.of("format", "encoding", "header", "delimiter", "null");
    private static final Set<String> OF_CSV = Set.of("quote", "escape", "force_quote");
    /// It is written for each NULL.
    private static final int MAX_NULL_CHARS = 100;

    public enum Format {
        TEXT,
        CSV,
        BINARY
    }

    /// @param given the values of each option, by its name
    /// @throws PgError for options with which the rows could not be read back
    static CopyFormat of(Map<String, List<String>> given) {
        Format format = switch (value(given, "format", "text")) {
            case "text" -> Format.TEXT;
            case "csv" -> Format.CSV;
            case "binary" -> Format.BINARY;
            default -> throw invalid("format must be text, csv or binary");
        };
        for (String name : given.keySet()) {
            boolean applies = switch (format) {
                case TEXT -> OF_TEXT.contains(name);
                case CSV -> OF_TEXT.contains(name) || OF_CSV.contains(name);
                case BINARY -> name.equals("format") || name.equals("encoding");
            };
            if (!applies) throw invalid(name + " is not supported with the format " + format);
        }
        if (!value(given, "encoding", "utf8").matches("(?i)utf-?8")) throw invalid("encoding must be UTF8");
        boolean isCsv = format == Format.CSV;
        char delimiter = character(given, "delimiter", isCsv ? ',' : '\t');
        char quote = character(given, "quote", '"');
        if (isCsv ? delimiter == quote : String.valueOf(delimiter).matches("[\\\\.a-z0-9]"))
            throw invalid("delimiter cannot be " + delimiter);
        String nullText = value(given, "null", isCsv ? "" : "\\N");
        if (nullText.length() > MAX_NULL_CHARS
                || nullText.chars().anyMatch(c -> c == delimiter || c == '\n' || c == '\r' || (isCsv && c == quote)))
            throw invalid("null can have " + MAX_NULL_CHARS + " characters, and no delimiter, quote or line break");
        return new CopyFormat(
                format,
                hasHeader(given),
                delimiter,
                nullText,
                quote,
                character(given, "escape", quote),
                Set.copyOf(given.getOrDefault("force_quote", List.of())));
    }

    private static boolean hasHeader(Map<String, List<String>> given) {
        if (List.of().equals(given.get("header"))) return true;
        return switch (value(given, "header", "false").toLowerCase(Locale.ROOT)) {
            case "true", "on", "1" -> true;
            case "false", "off", "0" -> false;
            default -> throw invalid("header must be true or false");
        };
    }

    private static char character(Map<String, List<String>> given, String name, char fallback) {
        String value = value(given, name, String.valueOf(fallback));
        if (!value.matches("[\\p{ASCII}&&[^\\r\\n\\x00]]"))
            throw invalid(name + " must be one ASCII character, and no line break");
        return value.charAt(0);
    }

    private static String value(Map<String, List<String>> given, String name, String fallback) {
        List<String> values = given.getOrDefault(name, List.of(fallback));
        if (values.size() != 1) throw invalid(name + " needs one value");
        return values.getFirst();
    }

    private static PgError invalid(String problem) {
        return new PgError(SqlState.INVALID_PARAMETER_VALUE, "the COPY option " + problem);
    }
}
