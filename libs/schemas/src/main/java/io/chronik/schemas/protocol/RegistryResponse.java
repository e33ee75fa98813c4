package io.chronik.schemas.protocol;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;

/// A response of the registry's REST API.
///
/// @param status the HTTP status
/// @param body JSON, except from the routes that end in `/schema`, which return the schema's own text
public record RegistryResponse(int status, String body) {
    public static RegistryResponse ok(String body) {
        return new RegistryResponse(200, body);
    }

    /// An error in Confluent's form, `{"error_code":40401,"message":"..."}`.
    ///
    /// @param errorCode an HTTP status, or a longer code whose first three digits are the status
    public static RegistryResponse error(int errorCode, String message) {
        int status = errorCode;
        while (status >= 1000) {
            status /= 10;
        }
        return new RegistryResponse(
                status,
                JsonNodeFactory.instance
                        .objectNode()
                        .put("error_code", errorCode)
                        .put("message", message)
                        .toString());
    }

    public boolean isOk() {
        return status / 100 == 2;
    }
}
