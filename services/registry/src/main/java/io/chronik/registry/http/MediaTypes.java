package io.chronik.registry.http;

import io.chronik.http.protocol.HttpError;
import java.util.List;
import java.util.Locale;

/// The media types of the registry's API.
final class MediaTypes {
    static final String V1 = "application/vnd.schemaregistry.v1+json";

    /// The types in the order of preference.
    private static final List<String> JSON = List.of(V1, "application/vnd.schemaregistry+json", "application/json");

    private MediaTypes() {}

    /// A request may also have no type, or the generic one.
    static void requireJson(String contentType) {
        String type = contentType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
        if (!JSON.contains(type) && !type.isEmpty() && !type.equals("application/octet-stream")) {
            throw new HttpError(415, "the request body must be JSON; send Content-Type: " + V1)
                    .withHeader("Accept", String.join(", ", JSON));
        }
    }

    static String forResponse(String accept) {
        String accepted = accept.toLowerCase(Locale.ROOT);
        return JSON.stream().filter(accepted::contains).findFirst().orElse(V1);
    }
}
