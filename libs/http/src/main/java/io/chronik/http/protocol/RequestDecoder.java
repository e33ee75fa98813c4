package io.chronik.http.protocol;

import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.regex.Pattern;

/// Netty's decoder with this port's limits, and with the version rules of RFC 9112.
final class RequestDecoder extends HttpRequestDecoder {
    private static final int MAX_LINE_BYTES = 8 * 1024;
    /// An OAuth token with 300 groups has about 18 KiB.
    private static final int MAX_HEADERS_BYTES = 32 * 1024;
    private static final Pattern VERSION = Pattern.compile("HTTP/[0-9]\\.[0-9]");

    RequestDecoder() {
        super(new HttpDecoderConfig().setMaxInitialLineLength(MAX_LINE_BYTES).setMaxHeaderSize(MAX_HEADERS_BYTES));
    }

    /// A later minor version is processed as the latest one that is implemented (RFC 9110, section 2.5).
    @Override
    protected HttpMessage createMessage(String[] line) throws Exception {
        if (!VERSION.matcher(line[2]).matches()) throw new IllegalArgumentException("no HTTP version");
        boolean isLater = line[2].startsWith("HTTP/1.") && !line[2].endsWith("0");
        return super.createMessage(new String[] {line[0], line[1], isLater ? "HTTP/1.1" : line[2]});
    }

    /// Netty's own messages are not passed on: they may quote a header that holds a password.
    static HttpError rejection(Throwable failure, boolean isInBody) {
        if (failure instanceof TooLongHttpHeaderException)
            return new HttpError(431, "the header fields exceed the limit of " + MAX_HEADERS_BYTES + " bytes");
        if (isInBody)
            return new HttpError(
                    400, "the chunked body is malformed, or a chunk's size line exceeds " + MAX_LINE_BYTES + " bytes");
        if (failure instanceof TooLongHttpLineException)
            return new HttpError(
                    414,
                    "the request line exceeds the limit of " + MAX_LINE_BYTES
                            + " bytes; a POST can have its parameters in the body");
        return new HttpError(
                400,
                "this is not a valid HTTP/1.1 request; check the request line, the syntax of the header fields,"
                        + " Content-Length and Transfer-Encoding");
    }
}
