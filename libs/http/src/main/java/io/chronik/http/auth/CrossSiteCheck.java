package io.chronik.http.auth;

import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.Response;
import java.util.Locale;

/// Protects against cross-site request forgery (CSRF). Another web site can make a browser send requests to this port,
/// from a trusted machine and with a password that the browser remembers.
public final class CrossSiteCheck {
    private static final String ELASTICSEARCH_JSON = "application/vnd.elasticsearch+json";

    private CrossSiteCheck() {}

    public static void requireSameOrigin(Request request, boolean isSafeHost) {
        // With TLS, the browser has already checked the host name against the certificate.
        if (!isSafeHost && !request.client().isEncrypted()) throw new HttpError(403, HostCheck.REJECTION);
        if (isCrossSite(request)) throw new HttpError(403, "requests from other web sites are not allowed");
    }

    /// An HTML form can send a POST of any type but JSON, even in a browser that does not report the origin.
    ///
    /// @param isReadOnly whether the route changes nothing
    public static void requireJson(Request request, boolean isReadOnly) {
        String mediaType = request.header("Content-Type").split(";", 2)[0].strip();
        // Elasticsearch's clients have a type of their own, and send none without a body. A form always sends one.
        boolean isJson = mediaType.equalsIgnoreCase(Response.JSON)
                || (isReadOnly && mediaType.equalsIgnoreCase(ELASTICSEARCH_JSON))
                || (mediaType.isEmpty()
                        && isReadOnly
                        && !request.body().hasRemaining()
                        && request.header("Accept").startsWith(ELASTICSEARCH_JSON));
        if (request.method().equals("POST") && !isJson)
            throw new HttpError(415, "a POST needs Content-Type: " + Response.JSON).withHeader("Accept", Response.JSON);
    }

    /// `Origin` is the last resort, because a proxy may have changed the `Host` that it must be compared with.
    private static boolean isCrossSite(Request request) {
        String site = request.header("Sec-Fetch-Site");
        if (!site.isEmpty()) return !site.equals("same-origin") && !site.equals("none");
        // Another site can send the session header only after a CORS preflight, which is never granted.
        if (Authenticator.isFromConsole(request)) return false;
        String origin = request.header("Origin").toLowerCase(Locale.ROOT);
        if (origin.isEmpty()) return false;
        String host = String.valueOf(request.client().host()).toLowerCase(Locale.ROOT);
        // A plaintext connection may come from an untrusted proxy that terminates TLS.
        return !origin.equals("https://" + host.replaceFirst(":443$", ""))
                && (request.client().isEncrypted() || !origin.equals("http://" + host.replaceFirst(":80$", "")));
    }
}
