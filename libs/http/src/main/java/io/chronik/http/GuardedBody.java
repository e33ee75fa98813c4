package io.chronik.http;

import io.chronik.host.isolation.FeatureGuard;
import io.chronik.http.protocol.Response;
import java.io.IOException;
import java.io.OutputStream;

/// The body of an optional feature's response, which runs the feature's code after its handler has returned.
record GuardedBody(Response.Body body, FeatureGuard guard) implements Response.Body {
    static Response around(Response response, FeatureGuard guard) {
        if (!guard.isOptional()) return response;
        Response.Body body = new GuardedBody(response.body(), guard);
        return new Response(response.status(), response.type(), response.isCompressible(), response.headers(), body);
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        try {
            body.writeTo(out);
        } catch (RuntimeException | Error failure) {
            throw new IOException(guard.onRequestFailed(failure));
        }
    }

    @Override
    public void release() {
        body.release();
    }
}
