package io.chronik.it.authorization;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.registry.api.Routes;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A request for a route, with a value for each parameter that the route requires.
///
/// @param name the method and the pattern of the path
record RouteSample(String name, String method, String path, String body) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");
    private static final String VALUES = """
            {"topic":"payroll", "topics":"payroll", "table":"payroll", "namespace":"chronik", "group":"clerks",
             "subject":"salary", "user":"leaver", "password":"a-long-secret", "link":"old", "context":".old",
             "at":"0:0", "query":"FROM payroll", "vector":[1], "principal":"User:leaver", "operation":"READ",
             "resource":"TOPIC", "name":"payroll", "configs":{"retention.ms":"-1"},
             "guid":"00000000-0000-0000-0000-000000000001"}""";

    /// All routes: those of `openapi.json`, which `NodeReferenceTest` keeps equal to a node's, and the registry's.
    ///
    /// @param own gives a route's other parameters as JSON, or an empty text
    static List<RouteSample> all(UnaryOperator<String> own) throws IOException {
        List<RouteSample> all = new ArrayList<>();
        for (var path : JSON.readTree(
                        Path.of("../../docs/reference/openapi.json").toFile())
                .required("paths")
                .properties()) {
            for (var method : path.getValue().properties()) {
                List<String> required = new ArrayList<>();
                for (JsonNode parameter : method.getValue().path("parameters")) {
                    if (parameter.path("required").asBoolean()
                            && parameter.path("in").asText().equals("query"))
                        required.add(parameter.path("name").asText());
                }
                method.getValue()
                        .at("/requestBody/content/application~1json/schema/required")
                        .forEach(field -> required.add(field.asText()));
                all.add(of(method.getKey().toUpperCase(Locale.ROOT), path.getKey(), required, own));
            }
        }
        for (var route : Routes.all())
            all.add(of(
                    route.method(),
                    route.pattern(),
                    route.method().equals("POST") ? List.of("schema") : List.of(),
                    own));
        return all;
    }

    private static RouteSample of(String method, String pattern, List<String> required, UnaryOperator<String> own)
            throws IOException {
        String name = method + " " + pattern;
        ObjectNode sent = (ObjectNode) JSON.readTree(own.apply(name).isEmpty() ? "{}" : own.apply(name));
        ObjectNode values = ((ObjectNode) JSON.readTree(VALUES))
                .put("schema", TeamsNode.SCHEMA)
                .setAll(sent);
        for (String parameter : required)
            sent.set(parameter, values.has(parameter) ? values.get(parameter) : sent.textNode("1"));
        String path = VARIABLE.matcher(pattern).replaceAll(variable -> {
            sent.remove(variable.group(1));
            return values.path(variable.group(1)).asText("1");
        });
        if (!method.equals("GET") && !method.equals("DELETE"))
            return new RouteSample(name, method, path, sent.toString());
        String query = sent.properties().stream()
                .map(field -> field.getKey() + "="
                        + URLEncoder.encode(field.getValue().asText(), UTF_8))
                .collect(Collectors.joining("&"));
        return new RouteSample(name, method, query.isEmpty() ? path : path + "?" + query, "");
    }
}
