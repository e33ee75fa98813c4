package io.chronik.sql.engine;

import io.chronik.protocol.Failure;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.protocol.QueryLimits;
import io.chronik.sql.syntax.QueryRejected;
import io.chronik.sql.syntax.ReadOnlyCheck;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.syntax.StatementText;
import io.chronik.sql.syntax.SyntaxNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;

/// Turns DuckDB's errors into errors for users, without generated SQL, paths, or advice that they cannot follow.
final class EngineErrors {
    private static final int MAX_MESSAGE_CHARS = 2_000;
    private static final Pattern ADVICE =
            Pattern.compile(",? (or|Use) SET \\w+ ?=.*|\\s*LINE \\d+: .*", Pattern.DOTALL);
    private static final Pattern STRUCT_KEY =
            Pattern.compile("(?:Could not find key|does not have a column named|Referenced table|Column) \"([^\"]+)\"");

    private final String type;
    private final String message;
    private final String name;
    private final String position;

    EngineErrors(Exception exception) {
        String text = String.valueOf(exception.getMessage());
        SyntaxNode json = parseOrNull(text);
        int colon = text.indexOf(" Error: ");
        type = json != null ? json.text("exception_type") : colon < 0 ? "" : text.substring(0, colon);
        message = json != null ? json.text("exception_message") : text;
        name = json != null && json.text("error_subtype").equals("COLUMN_NOT_FOUND") ? json.text("name") : "";
        position = json != null ? json.text("position") : "";
    }

    private static @Nullable SyntaxNode parseOrNull(String text) {
        int start = text.indexOf("{\"exception_type\"");
        try {
            return start < 0 ? null : SyntaxNode.parse(text.substring(start));
        } catch (IOException _) {
            return null;
        }
    }

    /// The column or field of a struct that DuckDB does not know.
    Optional<String> unknownField() {
        if (!type.equals("Binder")) return Optional.empty();
        if (!name.isEmpty()) return Optional.of(name);
        Matcher key = STRUCT_KEY.matcher(message);
        return key.find() ? Optional.of(key.group(1)) : Optional.empty();
    }

    /// Whether other types of the columns could have avoided the error.
    boolean mayBeFromTypes() {
        return type.equals("Binder") || type.equals("Conversion");
    }

    boolean isOutOfMemory() {
        return type.equals("Out of Memory");
    }

    boolean rejectsNanoseconds() {
        return (type.equals("Binder") && message.contains("_NS"))
                || (type.equals("Conversion") && message.contains("Timestamp to higher precision"));
    }

    /// Whether a damaged Parquet file could be the cause.
    boolean mayBeFromFile() {
        return !Set.of("Binder", "Catalog", "Parser", "Conversion", "Out of Range", "Out of Memory", "INTERRUPT")
                .contains(type);
    }

    /// @param place describes a byte offset of the statement, if it is in the user's text
    SqlError error(QueryLimits limits, Path temporary, IntFunction<Optional<String>> place) {
        if (isOutOfMemory()) return new SqlError(SqlError.Kind.OUT_OF_MEMORY, outOfMemory(limits));
        if (message.contains("but it exists in the") || message.contains("requires the extension"))
            return new SqlError(
                    SqlError.Kind.NOT_SUPPORTED,
                    (name.isEmpty() ? message.lines().findFirst().orElse("") : name) + " Extensions cannot be loaded.");
        SqlError.Kind kind = switch (type) {
            case "Parser", "Syntax" -> SqlError.Kind.SYNTAX;
            case "Permission", "Not implemented" -> SqlError.Kind.NOT_SUPPORTED;
            case "IO", "INTERNAL", "FATAL" -> SqlError.Kind.ENGINE;
            default -> SqlError.Kind.INVALID;
        };
        String text = BoundQuery.withoutSchemas(ADVICE.matcher(message).replaceFirst(""))
                .replace(temporary.toString(), "")
                .replaceFirst("(?s)\\s*Stack Trace:.*", "")
                .replaceAll("\\s*\\n\\s*", " ");
        String where = position.matches("\\d{1,9}")
                ? place.apply(Integer.parseInt(position))
                        .map(at -> " (" + at + ")")
                        .orElse("")
                : "";
        return new SqlError(kind, shortened(text) + where);
    }

    private String outOfMemory(QueryLimits limits) {
        if (limits.isDiskShort() && (limits.spillBytes() == 0 || message.contains("max_temp_directory_size")))
            return "the query needs more than " + (limits.memoryBytes() >> 20) + " MiB of memory, and the node's disk"
                    + " has room for only " + (limits.spillBytes() >> 20) + " MiB of its temporary files; make it"
                    + " smaller, free disk space, or raise chronik.sql.memory.bytes";
        if (message.contains("max_temp_directory_size"))
            return "the query needs more than " + (limits.memoryBytes() >> 20) + " MiB of memory and "
                    + (limits.spillBytes() >> 20) + " MiB of temporary files; make it smaller, or raise"
                    + " chronik.sql.spill.bytes or chronik.sql.memory.bytes";
        return "the query ran out of memory: DuckDB may use " + (limits.memoryBytes() >> 20)
                + " MiB, and could not spill more to disk; make the query smaller, or raise chronik.sql.memory.bytes";
    }

    /// @param result of `json_serialize_sql`
    static QueryRejected ofParser(SyntaxNode result, StatementText text) {
        String message = result.text("error_message");
        if (message.startsWith("Only SELECT statements")) {
            boolean isPivot = text.token(0).is("select", "with", "from", "pivot", "pivot_wider", "(")
                    && IntStream.range(0, text.size())
                            .anyMatch(at -> text.token(at).is("pivot", "pivot_wider"));
            return QueryRejected.notSupported(
                    isPivot
                            ? "PIVOT needs a list of its values, as in PIVOT payments ON status IN ('ok', 'declined')"
                            : shortened(text.token(0).text().toUpperCase(Locale.ROOT)) + " is not supported: "
                                    + ReadOnlyCheck.ONLY_QUERIES);
        }
        String position = result.text("position");
        int place =
                position.matches("\\d{1,9}") ? StatementText.charOffset(text.text(), Integer.parseInt(position)) : -1;
        String where = place < 0 ? "" : " (" + text.placeOf(place) + ")";
        String hint = message.endsWith("near \"-\"")
                ? "; put a name with a hyphen in double quotes, as in \"my-topic\""
                : keywordHint(text, place);
        return new QueryRejected(
                SqlError.Kind.SYNTAX, shortened(message.replaceFirst("\\. Use \"SET .*", "")) + where + hint);
    }

    /// The parser fails at a keyword that is meant as a name, or at the token after it.
    private static String keywordHint(StatementText text, int place) {
        for (int at = 0; at < text.size() && text.token(at).start() <= place; at++) {
            String word = SqlNames.fold(text.token(at).text());
            boolean isNear = at + 1 == text.size() || text.token(at + 1).start() >= place;
            boolean isClause = text.token(at - 1).is("group", "order", "partition") || at == 0;
            if (isNear && !isClause && text.token(at).is(word) && SqlNames.OWN_KEYWORDS.contains(word))
                return "; " + word + " is a keyword, so as a name it needs double quotes: " + SqlNames.quoted(word);
        }
        return "";
    }

    static SqlError of(Failure failure) {
        boolean isDenied = isCausedBy(failure, AuthorizationException.class);
        return new SqlError(
                isDenied ? SqlError.Kind.NOT_AUTHORIZED : SqlError.Kind.UNAVAILABLE,
                String.valueOf(failure.getMessage()));
    }

    static boolean isCausedBy(Failure failure, Class<? extends Throwable> type) {
        return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(10)
                .anyMatch(type::isInstance);
    }

    static String shortened(String text) {
        return text.length() <= MAX_MESSAGE_CHARS ? text : text.substring(0, MAX_MESSAGE_CHARS) + "...";
    }
}
