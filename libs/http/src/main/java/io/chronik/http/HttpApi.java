package io.chronik.http;

import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.Response;

/// What an [HttpServer] serves. Thread-safe.
public interface HttpApi {
    /// Called on a virtual thread. May block, and must not throw.
    ///
    /// @param isSafeHost whether the request's host name is safe from DNS rebinding
    Response respond(Request request, boolean isSafeHost);

    /// The response to a request for `path` that was rejected before it was complete, such as one that is too large.
    Response reject(HttpError error, String path);
}
