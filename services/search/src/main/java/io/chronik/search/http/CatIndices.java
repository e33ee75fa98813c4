package io.chronik.search.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.http.Parameter;
import io.chronik.http.protocol.Response;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.message.IndexStatus;
import io.chronik.search.node.JsonTrees;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Elasticsearch's `_cat/indices`: one row for each topic, whose best copy stands for the primary shard.
final class CatIndices {
    private static final Parameter HEADINGS = Parameter.flag("v", "Adds a row of headings.");
    private static final List<String> UNITS = List.of("b", "kb", "mb", "gb", "tb");
    private static final List<String> COLUMNS =
            List.of("health", "status", "index", "pri", "rep", "docs.count", "store.size", "pri.store.size", "lag");

    static final List<Parameter> PARAMETERS = List.of(
            Parameter.choice("format", "Also JSON if the Accept header asks for it.", "text", "json"),
            HEADINGS,
            Parameter.text("h", "A list of the columns to show."),
            Parameter.text("bytes", "The unit of sizes: b, kb, mb, gb or tb."),
            UrlParameters.PRETTY);

    private CatIndices() {}

    static Response list(SearchExchange exchange) {
        UrlParameters parameters = exchange.parameters();
        List<String> columns = parameters.find("h").map(UrlParameters::list).orElse(COLUMNS);
        columns.forEach(column -> requireOneOf("h", column, COLUMNS));
        Optional<String> unit = parameters.find("bytes").map(name -> requireOneOf("bytes", name, UNITS));
        boolean acceptsJson = exchange.call().request().header("Accept").startsWith(Response.JSON);
        String format = requireOneOf(
                "format",
                parameters.find("format").orElse(acceptsJson ? "json" : "text"),
                List.of("text", "txt", "json"));
        List<String> patterns = exchange.topics().expressions().stream()
                .map(name -> name.equals("_all") ? "*" : name)
                .toList();
        List<List<String>> rows = exchange.node().indexes(exchange.caller(), patterns).stream()
                .collect(Collectors.groupingBy(IndexStatus::topic, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(copies -> row(copies, unit))
                .map(row -> columns.stream()
                        .map(column -> row.get(COLUMNS.indexOf(column)))
                        .toList())
                .toList();
        if (format.equals("json")) return exchange.respond(200, json(columns, rows));
        return Response.text(
                200,
                table(
                        parameters.isSet(HEADINGS)
                                ? Stream.concat(Stream.of(columns), rows.stream())
                                        .toList()
                                : rows));
    }

    private static String requireOneOf(String parameter, String value, List<String> allowed) {
        if (allowed.contains(value)) return value;
        throw SearchRefused.invalid("The parameter [" + parameter + "] takes " + allowed + ", not [" + value + "].");
    }

    private static List<String> row(List<IndexStatus> copies, Optional<String> unit) {
        IndexStatus best = Collections.min(
                copies,
                Comparator.<IndexStatus, Boolean>comparing(copy -> copy.state() == IndexStatus.State.UNAVAILABLE)
                        .thenComparing(copy -> copy.state() != IndexStatus.State.READY)
                        .thenComparingLong(IndexStatus::lagOffsets));
        boolean isHealthy = copies.stream()
                .allMatch(copy -> copy.state() == IndexStatus.State.READY
                        && copy.problem().isEmpty()
                        && copy.unmatchedFields().isEmpty());
        return List.of(
                isHealthy ? "green" : best.state() == IndexStatus.State.UNAVAILABLE ? "red" : "yellow",
                "open",
                best.topic(),
                "1",
                Integer.toString(copies.size() - 1),
                Long.toString(best.documents()),
                size(copies.stream().mapToLong(IndexStatus::sizeBytes).sum(), unit),
                size(best.sizeBytes(), unit),
                Long.toString(best.lagOffsets()));
    }

    private static String size(long bytes, Optional<String> unit) {
        if (unit.isPresent()) return Long.toString(bytes >> (10 * UNITS.indexOf(unit.get())));
        if (bytes < 1024) return bytes + "b";
        int power = Math.min((63 - Long.numberOfLeadingZeros(bytes)) / 10, UNITS.size() - 1);
        return String.format(Locale.ROOT, "%.1f%s", (double) bytes / (1L << (10 * power)), UNITS.get(power));
    }

    private static String json(List<String> columns, List<List<String>> rows) {
        ArrayNode array = JsonTrees.object().arrayNode();
        for (List<String> row : rows) {
            ObjectNode object = array.addObject();
            for (int i = 0; i < columns.size(); i++) object.put(columns.get(i), row.get(i));
        }
        return array.toString();
    }

    private static String table(List<List<String>> rows) {
        int[] widths = new int[rows.isEmpty() ? 0 : rows.getFirst().size()];
        for (List<String> row : rows)
            Arrays.setAll(widths, i -> Math.max(widths[i], row.get(i).length()));
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length - 1; i++)
                text.append(row.get(i)).repeat(' ', widths[i] - row.get(i).length() + 1);
            text.append(row.getLast()).append('\n');
        }
        return text.toString();
    }
}
