package io.chronik.sql.cli;

import io.chronik.commands.output.OneLine;
import io.chronik.commands.output.TerminalEscapes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Decides what Tab offers in the shell: topics where a table belongs, and otherwise the columns of the statement's
/// topics, and keywords. Pure, apart from its lookups.
record ShellCompletions(Supplier<List<String>> topics, Function<String, List<String>> columns) {
    private static final List<String> KEYWORDS = words("""
            ALL AND AS ASC BETWEEN BY CASE CAST CROSS DESC DESCRIBE DISTINCT ELSE END EXCEPT EXCLUDE EXISTS EXPLAIN FALSE
            FILTER FROM FULL GROUP HAVING ILIKE IN INNER INTERSECT INTERVAL IS JOIN LEFT LIKE LIMIT NOT NULL OFFSET ON OR
            ORDER OUTER OVER PARTITION QUALIFY RIGHT SELECT SHOW SUMMARIZE TABLES THEN TRUE UNION USING WHEN WHERE WINDOW
            WITH""");
    private static final List<String> FUNCTIONS = words("""
            approx_count_distinct( arg_max( arg_min( avg( coalesce( count( date_trunc( json_extract( length( list( lower(
            max( median( min( now() quantile_cont( regexp_matches( round( row_number() strftime( sum( time_bucket(
            unnest( upper(""");
    /// Further words that DuckDB does not accept as names without quotes.
    private static final List<String> RESERVED = words("""
            ANALYSE ANALYZE ANTI ANY ARRAY ASOF ASYMMETRIC AT AUTHORIZATION BINARY BOTH CHECK COLLATE COLLATION COLUMN
            CONCURRENTLY CONSTRAINT CREATE DEFAULT DEFERRABLE DO FETCH FOR FOREIGN FREEZE GLOB INITIALLY INTO ISNULL LAMBDA
            LATERAL LEADING NATURAL NOTNULL ONLY OVERLAPS PIVOT PLACING POSITIONAL PRIMARY REFERENCES RETURNING SEMI
            SIMILAR SOME SYMMETRIC TABLE TABLESAMPLE TO TRAILING UNIQUE UNPACK UNPIVOT VARIADIC VERBOSE""");
    private static final Set<String> BEFORE_TABLE = Set.of("FROM", "JOIN", "DESCRIBE", "SUMMARIZE");
    private static final Pattern TABLE_POSITION =
            Pattern.compile("(?i)(?:\\b(?:FROM|JOIN|DESCRIBE|SUMMARIZE)\\s+|^\\\\d\\s+|\\blatest\\.)(\"?[\\w.-]*)\\z");
    private static final int MAX_TOPICS = 8;

    /// Each of `texts` can replace `typed`, which is the text just before the cursor.
    record Offer(String typed, List<String> texts) {}

    Offer at(String text, int cursor) {
        SqlScript before = SqlScript.of(text.substring(0, cursor));
        Optional<SqlScript.Token> touched = before.tokens().reversed().stream()
                .limit(1)
                .filter(token -> token.end() == cursor)
                .findFirst();
        SqlScript.Kind kind = touched.map(SqlScript.Token::kind).orElse(SqlScript.Kind.SYMBOL);
        if (kind == SqlScript.Kind.STRING || kind == SqlScript.Kind.COMMENT) return new Offer("", List.of());
        Matcher table = TABLE_POSITION.matcher(before.text());
        if (table.find()) {
            String typed = table.group(1).replaceFirst("(?i)^latest\\.", "");
            return new Offer(typed, names(topics.get(), typed.replace("\"", "")).toList());
        }
        boolean isQuoted = kind == SqlScript.Kind.QUOTED_NAME;
        Optional<SqlScript.Token> name = touched.filter(token -> isQuoted || token.kind() == SqlScript.Kind.WORD);
        String typed = text.substring(name.map(SqlScript.Token::start).orElse(cursor), cursor);
        String prefix = name.map(before::name).orElse("");
        String rest = text.substring(0, cursor - typed.length()) + " " + text.substring(cursor);
        Stream<String> found = names(columnsIn(SqlScript.of(rest)), prefix);
        boolean isQualified = text.startsWith(".", cursor - typed.length() - 1);
        if (!isQuoted && !isQualified && !prefix.isEmpty()) found = Stream.concat(found, keywords(prefix));
        return new Offer(typed, found.distinct().toList());
    }

    /// A name as SQL, in quotes if it needs them.
    static String quotedIfNeeded(String name) {
        String upper = name.toUpperCase(Locale.ROOT);
        boolean isPlain = name.matches("[A-Za-z_]\\w*") && !KEYWORDS.contains(upper) && !RESERVED.contains(upper);
        return isPlain ? name : '"' + name.replace("\"", "\"\"") + '"';
    }

    private List<String> columnsIn(SqlScript script) {
        List<String> names = script.tokens().stream().map(script::name).toList();
        if (names.stream().noneMatch(name -> BEFORE_TABLE.contains(name.toUpperCase(Locale.ROOT)))) return List.of();
        return topics.get().stream()
                .filter(names::contains)
                .limit(MAX_TOPICS)
                .flatMap(topic -> columns.apply(topic).stream())
                .toList();
    }

    /// Names come from records, so those that a terminal would interpret are left out.
    private static Stream<String> names(List<String> names, String prefix) {
        return names.stream()
                .filter(name -> startsWith(name, prefix)
                        && TerminalEscapes.text(OneLine.of(name)).equals(name))
                .map(ShellCompletions::quotedIfNeeded);
    }

    /// The keywords, in the case that the user has begun to type.
    private static Stream<String> keywords(String prefix) {
        boolean isLower = Character.isLowerCase(prefix.charAt(0));
        return Stream.concat(KEYWORDS.stream(), FUNCTIONS.stream())
                .filter(word -> startsWith(word, prefix))
                .map(word -> isLower ? word.toLowerCase(Locale.ROOT) : word.toUpperCase(Locale.ROOT));
    }

    private static boolean startsWith(String text, String prefix) {
        return text.regionMatches(true, 0, prefix, 0, prefix.length());
    }

    private static List<String> words(String text) {
        return List.of(text.strip().split("\\s+"));
    }
}
