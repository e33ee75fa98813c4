package io.chronik.schemas.protocol;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A request to the registry's REST API.
///
/// @param method the HTTP method, in upper case
/// @param path the path's segments, already percent-decoded, so a segment may contain a slash; empty for `/`
/// @param query the decoded query parameters, sorted by name; a parameter can be repeated
/// @param body JSON, or empty
public record RegistryRequest(String method, List<String> path, Map<String, List<String>> query, String body) {
    public RegistryRequest {
        path = List.copyOf(path);
        Map<String, List<String>> sorted = new TreeMap<>();
        query.forEach((name, values) -> sorted.put(name, List.copyOf(values)));
        query = Collections.unmodifiableMap(sorted);
    }

    /// A request without parameters or body.
    public static RegistryRequest of(String method, String... path) {
        return new RegistryRequest(method, List.of(path), Map.of(), "");
    }

    /// Adds a value of a query parameter.
    public RegistryRequest withParameter(String name, String value) {
        Map<String, List<String>> extended = new TreeMap<>(query);
        extended.put(
                name, Stream.concat(parameters(name).stream(), Stream.of(value)).toList());
        return new RegistryRequest(method, path, extended, body);
    }

    public RegistryRequest withBody(String json) {
        return new RegistryRequest(method, path, query, json);
    }

    /// The first value of a query parameter.
    public Optional<String> parameter(String name) {
        return parameters(name).stream().findFirst();
    }

    public List<String> parameters(String name) {
        return query.getOrDefault(name, List.of());
    }
}
