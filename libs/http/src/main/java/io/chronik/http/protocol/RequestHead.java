package io.chronik.http.protocol;

import static java.util.Objects.requireNonNullElse;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A request line and header fields that meet RFC 9110 and RFC 9112, beyond what Netty's decoder checks.
///
/// @param path `*` for a request about the server as a whole
/// @param host from the target in absolute form, otherwise from `Host`
/// @param needsTls the target is an `https` URI
record RequestHead(String path, String query, @Nullable String host, boolean needsTls, boolean expectsContinue) {
    /// TRACE is recognized, but no route allows it.
    private static final Set<String> KNOWN_METHODS = Set.of((Request.METHODS + ", TRACE").split(", ", -1));

    /// The last alternative is an IPv6 address without its brackets, which some clients send.
    private static final Pattern HOST = Pattern.compile(
            "(?:\\[[\\w:.%~-]+]|[\\w.~%!$&'()*+,;=-]*)(?::[0-9]*)?|\\p{XDigit}*:\\p{XDigit}*:[\\p{XDigit}:.]*");

    static RequestHead of(HttpRequest request) {
        if (request.decoderResult().isFailure())
            throw RequestDecoder.rejection(request.decoderResult().cause(), false);
        if (request.protocolVersion().majorVersion() != 1)
            throw new HttpError(505, "this port supports HTTP/1.1 and HTTP/1.0 only");
        boolean isHttp11 = request.protocolVersion().equals(HttpVersion.HTTP_1_1);
        String host = host(request.headers(), isHttp11);
        String method = request.method().name();
        if (!KNOWN_METHODS.contains(method))
            throw new HttpError(501, "this method is not implemented; the methods are " + Request.METHODS);
        checkCodings(request.headers());
        if (method.equals("PUT") && request.headers().contains("Content-Range"))
            throw new HttpError(400, "a partial PUT (Content-Range) is not supported");
        boolean expectsContinue = isHttp11 && expectsContinue(request.headers());
        if (request.uri().equals("*") && method.equals("OPTIONS"))
            return new RequestHead("*", "", host, false, expectsContinue);

        URI target = target(request.uri());
        return new RequestHead(
                target.getRawPath().isEmpty() ? "/" : target.getRawPath(),
                requireNonNullElse(target.getRawQuery(), ""),
                target.isAbsolute() ? target.getRawAuthority() : host,
                "https".equalsIgnoreCase(target.getScheme()),
                expectsContinue);
    }

    static boolean isHost(String text) {
        return HOST.matcher(text).matches();
    }

    /// RFC 9112, section 3.2.
    private static @Nullable String host(HttpHeaders headers, boolean isRequired) {
        List<String> hosts = headers.getAll("Host");
        if (hosts.isEmpty() && !isRequired) return null;
        if (hosts.size() != 1) throw new HttpError(400, "a request needs one Host header, not " + hosts.size());
        if (!isHost(hosts.getFirst())) throw new HttpError(400, "the Host header is not HOST or HOST:PORT");
        return hosts.getFirst();
    }

    private static void checkCodings(HttpHeaders headers) {
        if (!elements(headers, "Transfer-Encoding").allMatch("chunked"::equals))
            throw new HttpError(501, "the only Transfer-Encoding that is implemented is chunked");
        if (!elements(headers, "Content-Encoding").allMatch("identity"::equals))
            throw new HttpError(415, "a request body cannot be compressed; send it without Content-Encoding")
                    .withHeader("Accept-encoding", "identity");
    }

    private static boolean expectsContinue(HttpHeaders headers) {
        if (!elements(headers, "Expect").allMatch("100-continue"::equals))
            throw new HttpError(417, "the only expectation that is supported is 100-continue");
        return elements(headers, "Expect").findAny().isPresent();
    }

    /// The elements of a list-valued field, in lower case, without empty ones (RFC 9110, section 5.6.1).
    static Stream<String> elements(HttpHeaders headers, String name) {
        return headers.getAll(name).stream()
                .flatMap(line -> Stream.of(line.split(",", -1)))
                .map(element -> element.strip().toLowerCase(Locale.ROOT))
                .filter(element -> !element.isEmpty());
    }

    /// Origin form or absolute form (RFC 9112, section 3.2).
    private static URI target(String text) {
        boolean isOriginForm = text.startsWith("/");
        try {
            // Without an authority before it, a path that starts with two slashes would be read as one.
            URI target = new URI((isOriginForm ? "//origin" : "") + encodeNonAscii(text));
            String authority = requireNonNullElse(target.getRawAuthority(), "");
            boolean isHttp =
                    "http".equalsIgnoreCase(target.getScheme()) || "https".equalsIgnoreCase(target.getScheme());
            boolean hasHost = !authority.isEmpty() && !authority.startsWith(":") && isHost(authority);
            if ((isOriginForm || isHttp) && hasHost && target.getRawFragment() == null) return target;
        } catch (URISyntaxException invalid) {
            // Rejected below.
        }
        throw new HttpError(
                400,
                "the request target is not a valid path or http URI; percent-encode characters such as > \" | # %");
    }

    /// curl sends UTF-8 in a query unencoded, and Netty turns each of those bytes into a character.
    private static String encodeNonAscii(String text) {
        StringBuilder encoded = new StringBuilder(text.length());
        text.chars().forEach(each -> {
            if (each < 0x80) encoded.append((char) each);
            else encoded.append('%').append(HexFormat.of().toHexDigits((byte) each));
        });
        return encoded.toString();
    }
}
