package io.chronik.http.protocol;

import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/// Writes a [Response] with chunked encoding, because the length of a body is unknown before it is written. An
/// HTTP/1.0 client recognizes the end of the body by the end of the connection.
final class ResponseWriter {
    private static final int GZIP_BUFFER_BYTES = 8192;
    private static final int RETRY_AFTER_S = 1;

    private ResponseWriter() {}

    /// Blocks until the client has read the response, so it must not run on an event loop.
    ///
    /// @param isLast whether the connection is closed afterwards
    static void send(Response response, HttpRequest request, boolean isLast, Instant now, BodyStream to)
            throws IOException {
        int status = response.status();
        boolean hasContent = status != 204 && status != 304;
        boolean sendsBody = hasContent && !request.method().equals(HttpMethod.HEAD);
        boolean gzip = hasContent && AcceptedCoding.gzip(request.headers(), response.isCompressible());
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
        HttpHeaders headers = head.headers();
        if (gzip) headers.set("Content-encoding", "gzip");
        if (isLast) headers.set("Connection", "close");
        headers.set("Date", date(now));
        if (status == 429 || status == 503) headers.set("Retry-after", RETRY_AFTER_S);
        for (Map.Entry<String, String> own : response.headers().entrySet()) headers.set(own.getKey(), own.getValue());
        if (sendsBody && request.protocolVersion().equals(HttpVersion.HTTP_1_1))
            headers.set("Transfer-encoding", "chunked");
        if (hasContent) headers.set("Content-type", response.type());
        if (response.isCompressible() || gzip) headers.add("Vary", "Accept-Encoding");
        headers.set("X-content-type-options", "nosniff");
        headers.set("Cache-control", "no-store");
        to.begin(head);
        if (sendsBody) write(response, gzip, to);
        to.end();
    }

    /// HTTP requires two digits for the day. A format pattern or Netty's formatter would load locale data, which
    /// delays the first response by 0.1 s.
    static String date(Instant now) {
        String text = DateTimeFormatter.RFC_1123_DATE_TIME.format(now.atOffset(ZoneOffset.UTC));
        return text.charAt(6) == ' ' ? text.replace(", ", ", 0") : text;
    }

    @SuppressWarnings("resource") // It must not close the connection.
    private static void write(Response response, boolean gzip, BodyStream body) throws IOException {
        if (!gzip) {
            response.body().writeTo(body);
            return;
        }
        GZIPOutputStream packed = new GZIPOutputStream(body, GZIP_BUFFER_BYTES);
        response.body().writeTo(packed);
        packed.finish();
    }
}
