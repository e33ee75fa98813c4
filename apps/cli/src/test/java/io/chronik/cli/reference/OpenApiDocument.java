package io.chronik.cli.reference;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import io.chronik.base.JsonFactories;
import io.chronik.http.AccessLevel;
import io.chronik.http.ErrorFormat;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.http.Route.BodyType;
import io.chronik.http.auth.Authenticator;
import io.chronik.http.protocol.Response;
import io.chronik.protocol.Json;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Describes routes as an OpenAPI 3.1 document.
final class OpenApiDocument {
    /// The API takes each parameter in the query or in the body. The document shows the customary place.
    private static final Set<String> METHODS_WITH_BODY = Set.of("POST", "PUT", "PATCH");

    private record ErrorBody(String error, Optional<Boolean> needsLogin, Optional<String> notReady) {}

    private final JsonSchemas schemas = new JsonSchemas();

    private OpenApiDocument() {}

    static String of(List<Route> routes) throws IOException {
        return indented(Json.line(new OpenApiDocument().document(routes)));
    }

    /// A JSON object that keeps the order of its fields. The arguments are names and values in turn.
    static Map<String, Object> object(Object... fields) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2) object.put((String) fields[i], fields[i + 1]);
        return object;
    }

    private Map<String, Object> document(List<Route> routes) {
        Map<String, Map<String, Object>> paths = new TreeMap<>();
        for (Route route : routes)
            paths.computeIfAbsent(route.path().toString(), _ -> object())
                    .put(route.method().toLowerCase(Locale.ROOT), operation(route));
        Map<String, Object> document = object("openapi", "3.1.0");
        document.put(
                "info",
                object("title", "Chronik HTTP API", "version", "1", "description", "See http-api.md for conventions."));
        document.put("servers", List.of(object("url", "http://127.0.0.1:8080")));
        document.put("paths", paths);
        document.put("components", object("securitySchemes", securitySchemes(), "schemas", schemas.components()));
        return document;
    }

    private Map<String, Object> operation(Route route) {
        List<Object> parameters = new ArrayList<>();
        List<Parameter> inBody = new ArrayList<>();
        for (Parameter parameter : route.parameters()) {
            if (route.path().parameterNames().contains(parameter.name())) parameters.add(parameter(parameter, "path"));
            else if (METHODS_WITH_BODY.contains(route.method())) inBody.add(parameter);
            else parameters.add(parameter(parameter, "query"));
        }
        Map<String, Object> operation = object("operationId", operationId(route), "summary", route.description());
        operation.put("x-access-level", route.access());
        operation.put("security", security(route.access()));
        if (!parameters.isEmpty()) operation.put("parameters", parameters);
        if (!inBody.isEmpty())
            operation.put(
                    "requestBody",
                    object("required", true, "content", content(Response.JSON, JsonSchemas.ofFields(inBody))));
        operation.put("responses", object("200", success(route), "default", error(route)));
        return operation;
    }

    /// `GET /v1/topics/{topic}/configs` becomes `getTopicsByTopicConfigs`.
    private static String operationId(Route route) {
        String words = Arrays.stream(route.path().toString().replace("{", "by/").split("[/}]+", -1))
                .filter(word -> !word.isEmpty() && !word.equals("v1"))
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(joining());
        return route.method().toLowerCase(Locale.ROOT) + (words.isEmpty() ? "Root" : words);
    }

    private static Map<String, Object> parameter(Parameter parameter, String place) {
        Map<String, Object> described = object("name", parameter.name(), "in", place);
        if (place.equals("path") || parameter.isRequired()) described.put("required", true);
        described.putAll(object("description", parameter.description(), "schema", JsonSchemas.of(parameter)));
        return described;
    }

    private Map<String, Object> success(Route route) {
        Map<String, Object> content = object();
        route.bodyTypes().stream()
                .collect(groupingBy(BodyType::mediaType, TreeMap::new, mapping(this::schema, toList())))
                .forEach((mediaType, forms) -> content.putAll(
                        content(mediaType, forms.size() == 1 ? forms.getFirst() : object("anyOf", forms))));
        return object("description", "Success.", "content", content);
    }

    private Map<String, Object> schema(BodyType body) {
        Class<?> record = body.record();
        if (record == null) return schemas.of(String.class);
        return body.isArray() ? object("type", "array", "items", schemas.of(record)) : schemas.of(record);
    }

    private Map<String, Object> error(Route route) {
        Map<String, Object> content = route.errors().equals(ErrorFormat.JSON)
                ? content(Response.JSON, schemas.of(ErrorBody.class))
                : content("text/plain", schemas.of(String.class));
        return object("description", "An error.", "content", content);
    }

    private static Map<String, Object> content(String mediaType, Map<String, Object> schema) {
        return object(mediaType, object("schema", schema));
    }

    /// The empty requirement stands for anonymous access, which depends on the cluster's configuration.
    private static List<Object> security(AccessLevel access) {
        return switch (access) {
            case PUBLIC -> List.of();
            case MONITORING -> List.of(object(), object("basic", List.of()));
            case SAME_ORIGIN, READ, WRITE ->
                List.of(
                        object(),
                        object("basic", List.of()),
                        object("bearer", List.of()),
                        object("session", List.of()));
        };
    }

    private static Map<String, Object> securitySchemes() {
        String token = "A token from POST /v1/session.";
        return object(
                "basic", object("type", "http", "scheme", "basic"),
                "bearer", object("type", "http", "scheme", "bearer", "description", token),
                "session",
                        object(
                                "type",
                                "apiKey",
                                "in",
                                "header",
                                "name",
                                Authenticator.SESSION_HEADER,
                                "description",
                                token));
    }

    private static String indented(String json) throws IOException {
        JsonFactory factory = JsonFactories.create();
        Separators separators = Separators.createDefaultInstance()
                .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                .withObjectEmptySeparator("")
                .withArrayEmptySeparator("");
        DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
        StringWriter text = new StringWriter();
        try (JsonParser in = factory.createParser(json);
                JsonGenerator out = factory.createGenerator(text)) {
            out.setPrettyPrinter(new DefaultPrettyPrinter(separators)
                    .withObjectIndenter(indenter)
                    .withArrayIndenter(indenter));
            in.nextToken();
            out.copyCurrentStructure(in);
        }
        return text + "\n";
    }
}
