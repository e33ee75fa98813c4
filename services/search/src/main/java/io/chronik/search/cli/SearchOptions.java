package io.chronik.search.cli;

import io.chronik.commands.client.Converters;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options from which `chronik search` builds its request.
final class SearchOptions {
    static final List<String> NAMES = List.of(
            "--limit",
            "--skip",
            "--filter",
            "--since",
            "--field",
            "--all",
            "--newest",
            "--semantic",
            "--hybrid",
            "--vector");

    private static final int MAX_HITS = 10_000;

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "COUNT",
            defaultValue = "10",
            description = "Show this many hits (default: ${DEFAULT-VALUE}).")
    private int limit = 10;

    @Option(names = "--skip", paramLabel = "COUNT", description = "Leave out this many of the best hits.")
    private int skip;

    @Option(
            names = "--filter",
            paramLabel = "QUERY",
            description =
                    "A condition that does not change the ranking, such as stars:>=4 or _partition:0. Can be repeated.")
    private List<String> filters = List.of();

    @Option(
            names = "--since",
            paramLabel = "DURATION",
            converter = Converters.ToDuration.class,
            description = "Only find records that are younger than this, such as 15m.")
    private @Nullable Duration since;

    @Option(
            names = "--field",
            paramLabel = "FIELD",
            description = "Look for the words only in this field. Can be repeated.")
    private List<String> fields = List.of();

    @Option(names = "--all", description = "A hit must have all words. By default one is enough.")
    private boolean needsAllWords;

    @Option(names = "--newest", description = "Sort by timestamp instead of by score.")
    private boolean isNewestFirst;

    @Option(
            names = "--semantic",
            description = "Find the records that are nearest to the text in meaning. The topic needs embeddings.")
    private boolean isSemantic;

    @Option(names = "--hybrid", description = "Combine the rankings by words and by meaning.")
    private boolean isHybrid;

    @Option(
            names = "--vector",
            paramLabel = "[N,N,...]",
            description = "Find the nearest neighbours of this vector. With TEXT, the ranking is hybrid.")
    private @Nullable String vector;

    /// @throws IllegalArgumentException if the options do not go together
    SearchTerms terms(String text, Instant now) {
        require(limit >= 0 && skip >= 0, "-n and --skip must not be negative");
        require(
                (long) limit + skip <= MAX_HITS,
                "-n and --skip must add up to at most " + MAX_HITS + "; use `chronik sql` for more");
        SearchTerms.Mode mode = mode(text);
        require(
                !isNewestFirst || mode == SearchTerms.Mode.QUERY,
                "--newest cannot be combined with a search by vectors");
        require(
                mode != SearchTerms.Mode.NEAREST || (fields.isEmpty() && !needsAllWords),
                "--field and --all apply only to a search for words");
        return new SearchTerms(
                text,
                mode,
                vector == null ? List.of() : numbers(vector),
                fields,
                filters,
                Optional.ofNullable(since).map(age -> now.toEpochMilli() - age.toMillis()),
                needsAllWords,
                isNewestFirst,
                skip,
                limit);
    }

    private SearchTerms.Mode mode(String text) {
        require(
                !isSemantic || (!isHybrid && vector == null),
                "--semantic cannot be combined with --hybrid or --vector");
        require(!text.isBlank() || !(isSemantic || isHybrid), "--semantic and --hybrid need a text to search for");
        if (isHybrid || (vector != null && !text.isBlank())) return SearchTerms.Mode.HYBRID;
        return isSemantic || vector != null ? SearchTerms.Mode.NEAREST : SearchTerms.Mode.QUERY;
    }

    private static List<Double> numbers(String vector) {
        List<Double> numbers = new ArrayList<>();
        for (String number : vector.replaceAll("^\\s*\\[|]\\s*$", "").strip().split("\\s*,\\s*|\\s+", -1)) {
            boolean isNumber = number.matches("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?")
                    && Float.isFinite(Float.parseFloat(number));
            require(isNumber, "--vector must be a list of numbers, such as [0.1,-0.2], but has '" + number + "'");
            numbers.add(Double.valueOf(number));
        }
        return numbers;
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) throw new IllegalArgumentException(otherwise);
    }
}
