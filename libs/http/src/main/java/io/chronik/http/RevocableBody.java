package io.chronik.http;

import io.chronik.http.auth.UserDirectory;
import io.chronik.http.protocol.Response;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// A body that breaks off when its reader's credential ends, since a stream of records or rows can go on for hours.
record RevocableBody(Response.Body body, BooleanSupplier isValid) implements Response.Body {
    static Response around(Response response, UserDirectory.User user) {
        if (user.principal().equals(KafkaPrincipal.ANONYMOUS)) return response;
        Response.Body body = new RevocableBody(response.body(), user.isValid());
        return new Response(response.status(), response.type(), response.isCompressible(), response.headers(), body);
    }

    @Override
    public void writeTo(OutputStream client) throws IOException {
        body.writeTo(new FilterOutputStream(client) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (!isValid.getAsBoolean()) throw new IOException("the credential has expired or was revoked");
                client.write(bytes, offset, length);
            }
        });
    }

    @Override
    public void release() {
        body.release();
    }
}
