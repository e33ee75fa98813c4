package io.chronik.console;

import io.chronik.server.http.HostCheck;
import io.chronik.server.http.Request;
import java.util.Locale;

/// A page from elsewhere can make a browser send requests here, from a machine that is trusted and with a password
/// that it remembers. None of them is answered.
final class CrossSiteCheck {
    private CrossSiteCheck() {}

    static void refuse(Request request, boolean isSafeHost) {
        // Behind TLS the browser has held the name against the certificate.
        if (!isSafeHost && !request.client().isEncrypted()) throw new Refusal(403, HostCheck.REJECTION);
        if (isFromElsewhere(request)) throw new Refusal(403, "requests from other sites are not answered");
    }

    /// A form can send any POST but one of JSON, also in a browser that does not say where it comes from.
    static void requireJson(Request request) {
        String mediaType = request.header("Content-Type").split(";", 2)[0].strip();
        if (request.method().equals("POST") && !mediaType.equalsIgnoreCase("application/json"))
            throw new Refusal(415, "a POST needs Content-Type: application/json");
    }

    /// `Origin` is the last resort, because a proxy may have changed the `Host` that it has to be compared with.
    private static boolean isFromElsewhere(Request request) {
        String site = request.header("Sec-Fetch-Site");
        if (!site.isEmpty()) return !site.equals("same-origin") && !site.equals("none");
        // Another site can send this header only after a CORS preflight, which is never granted.
        if (Authenticator.isFromPage(request)) return false;
        String origin = request.header("Origin").toLowerCase(Locale.ROOT);
        if (origin.isEmpty()) return false;
        String host = String.valueOf(request.client().host()).toLowerCase(Locale.ROOT);
        // A plaintext connection may come from an untrusted proxy that terminates TLS.
        return !origin.equals("https://" + host.replaceFirst(":443$", ""))
                && (request.client().isEncrypted() || !origin.equals("http://" + host.replaceFirst(":80$", "")));
    }
}
