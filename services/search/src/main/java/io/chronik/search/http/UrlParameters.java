package io.chronik.search.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.chronik.http.Parameter;
import io.chronik.search.mapping.SearchRefused;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The query string of a request in Elasticsearch's API, in which a flag needs no value.
record UrlParameters(Map<String, String> values) {
    static final Parameter PRETTY = Parameter.flag("pretty", "Indents the response.");
    static final Parameter IGNORE_UNAVAILABLE =
            Parameter.flag("ignore_unavailable", "Skips named topics that have no index.");

    static final List<Parameter> OF_QUERY = List.of(
            Parameter.text("q", "A query in the syntax of query_string. It replaces the query of the body."),
            Parameter.text("df", "The field for the words of q that name none; all text fields by default."),
            Parameter.choice("default_operator", "Whether any or all words of q must match.", "or", "and"),
            IGNORE_UNAVAILABLE,
            PRETTY);

    static final List<Parameter> OF_SEARCH = Stream.concat(
                    OF_QUERY.stream(),
                    Stream.of(
                            Parameter.integer("size", "The number of hits; 10 by default."),
                            Parameter.integer("from", "The number of hits to skip."),
                            Parameter.text("sort", "A list of FIELD, FIELD:asc or FIELD:desc."),
                            Parameter.text("_source", "true, false, or a list of the fields to return."),
                            Parameter.text("_source_includes", "A list of the fields to return."),
                            Parameter.text("_source_excludes", "A list of the fields to leave out."),
                            Parameter.text("track_total_hits", "true, false, or how many hits to count exactly."),
                            Parameter.text("timeout", "A duration such as 500ms or 10s."),
                            ScrollApi.SCROLL))
            .toList();

    /// @throws SearchRefused if the query has a parameter that is not among the `known` ones
    static UrlParameters parse(String query, List<Parameter> known) {
        List<String> names = known.stream().map(Parameter::name).toList();
        Map<String, String> values = new HashMap<>();
        for (String pair : query.split("&", -1)) {
            if (pair.isEmpty()) continue;
            String[] parts = pair.split("=", 2);
            String name = decode(parts[0]);
            if (!names.contains(name))
                throw SearchRefused.invalid("The request has the unrecognized parameter [" + name
                        + "]. The supported parameters are " + names + ".");
            values.put(name, parts.length == 2 ? decode(parts[1]) : "");
        }
        return new UrlParameters(values);
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException _) {
            throw SearchRefused.invalid("The query string has a % that is not followed by two hexadecimal digits.");
        }
    }

    Optional<String> find(String name) {
        return Optional.ofNullable(values.get(name));
    }

    boolean isSet(Parameter flag) {
        return switch (values.getOrDefault(flag.name(), "false")) {
            case "", "true" -> true;
            case "false" -> false;
            default -> throw SearchRefused.invalid("The parameter [" + flag.name() + "] must be true or false.");
        };
    }

    /// Whether [#applyTo] would change a body.
    boolean changeBody() {
        return !Set.of(PRETTY.name(), IGNORE_UNAVAILABLE.name()).containsAll(values.keySet());
    }

    /// A parameter takes precedence over the body. The child validates the values.
    ObjectNode applyTo(ObjectNode body) {
        for (String name : List.of("df", "default_operator")) {
            if (values.containsKey(name) && !values.containsKey("q"))
                throw SearchRefused.invalid("The parameter [" + name + "] needs the parameter [q].");
        }
        find("q").ifPresent(text -> {
            ObjectNode clause =
                    body.putObject("query").putObject("query_string").put("query", text);
            find("df").ifPresent(field -> clause.put("default_field", field));
            find("default_operator").ifPresent(operator -> clause.put("default_operator", operator));
        });
        for (String name : List.of("size", "from", "track_total_hits", "timeout"))
            find(name).ifPresent(text -> body.set(name, scalar(text)));
        find("sort").ifPresent(keys -> addSort(body.putArray("sort"), keys));
        applySource(body);
        return body;
    }

    private static JsonNode scalar(String text) {
        if (text.equals("true") || text.equals("false")) return BooleanNode.valueOf(text.equals("true"));
        return text.matches("-?[0-9]{1,18}") ? LongNode.valueOf(Long.parseLong(text)) : TextNode.valueOf(text);
    }

    private static void addSort(ArrayNode sort, String keys) {
        for (String key : list(keys)) {
            int colon = key.lastIndexOf(':');
            if (colon < 0) sort.add(key);
            else sort.addObject().put(key.substring(0, colon), key.substring(colon + 1));
        }
    }

    private void applySource(ObjectNode body) {
        Optional<String> source = find("_source");
        Optional<String> includes = find("_source_includes")
                .or(() -> source.filter(text -> !scalar(text).isBoolean()));
        Optional<String> excludes = find("_source_excludes");
        if (source.equals(Optional.of("false")) || (includes.isEmpty() && excludes.isEmpty())) {
            source.ifPresent(text -> body.set("_source", scalar(text)));
            return;
        }
        ObjectNode filter = body.putObject("_source");
        includes.ifPresent(fields -> list(fields).forEach(filter.putArray("includes")::add));
        excludes.ifPresent(fields -> list(fields).forEach(filter.putArray("excludes")::add));
    }

    static List<String> list(String text) {
        return List.of(text.split(",", -1));
    }
}
