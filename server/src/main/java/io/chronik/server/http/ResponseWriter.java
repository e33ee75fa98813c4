package io.chronik.server.http;

import io.chronik.server.http.HttpServer.Content;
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

/// Sends what a page shows: in chunks, because nobody knows a page's length before it is written. Who speaks
/// HTTP/1.0 sees the end of a page by the end of the connection.
final class ResponseWriter {
    private static final int GZIP_BUFFER_BYTES = 8192;
    private static final int RETRY_AFTER_S = 1;

    private ResponseWriter() {}

    /// Blocks until the client has taken it; not for an event loop. `isLast`: the connection ends then.
    static void send(Content content, HttpRequest request, boolean isLast, Instant now, BodyStream to)
            throws IOException {
        int status = content.status();
        boolean hasContent = status != 204 && status != 304;
        boolean sendsBody = hasContent && !request.method().equals(HttpMethod.HEAD);
        boolean gzip = hasContent && AcceptedCoding.gzip(request.headers(), content.large());
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
        HttpHeaders headers = head.headers();
        if (gzip) headers.set("Content-encoding", "gzip");
        if (isLast) headers.set("Connection", "close");
        headers.set("Date", date(now));
        if (status == 429 || status == 503) headers.set("Retry-after", RETRY_AFTER_S);
        for (Map.Entry<String, String> own : content.headers().entrySet()) headers.set(own.getKey(), own.getValue());
        if (sendsBody && request.protocolVersion().equals(HttpVersion.HTTP_1_1))
            headers.set("Transfer-encoding", "chunked");
        if (hasContent) headers.set("Content-type", content.type());
        if (content.large() || gzip) headers.add("Vary", "Accept-Encoding");
        headers.set("X-content-type-options", "nosniff");
        headers.set("Cache-control", "no-store");
        to.begin(head);
        if (sendsBody) write(content, gzip, to);
        to.end();
    }

    /// HTTP wants two digits for the day. Not by a pattern, nor by Netty: both look up how the day's language
    /// writes it, which takes the first answer 0.1 s.
    static String date(Instant now) {
        String text = DateTimeFormatter.RFC_1123_DATE_TIME.format(now.atOffset(ZoneOffset.UTC));
        return text.charAt(6) == ' ' ? text.replace(", ", ", 0") : text;
    }

    @SuppressWarnings("resource") // It must not close the connection.
    private static void write(Content content, boolean gzip, BodyStream body) throws IOException {
        if (!gzip) {
            content.body().writeTo(body);
            return;
        }
        GZIPOutputStream packed = new GZIPOutputStream(body, GZIP_BUFFER_BYTES);
        content.body().writeTo(packed);
        packed.finish();
    }
}
