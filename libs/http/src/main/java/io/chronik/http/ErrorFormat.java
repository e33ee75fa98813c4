package io.chronik.http;

import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Response;

/// Turns an error into a response. A route can bring its own format, if it implements another product's API.
@FunctionalInterface
public interface ErrorFormat {
    /// `{"error": "..."}`, with the error's details as further fields.
    ErrorFormat JSON = HttpError::toJson;

    /// One line of text.
    ErrorFormat TEXT = HttpError::toText;

    Response format(HttpError error);
}
