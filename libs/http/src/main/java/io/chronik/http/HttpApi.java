package io.chronik.http;

import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.RequestKind;
import io.chronik.http.protocol.Response;

/// What an [HttpServer] serves. Thread-safe.
public interface HttpApi {
    /// Called on a virtual thread. May block, and must not throw.
    ///
    /// @param isSafeHost whether the request's host name is safe from DNS rebinding
    Response respond(Request request, boolean isSafeHost);

    /// The response to a request for `path` that was rejected before it was complete, such as one that is too large.
    Response reject(HttpError error, String path);

    /// The kind of a read of `path`. Called on the event loop, and must not block.
    default RequestKind kindOf(String path) {
        return RequestKind.OTHER;
    }
}
