package io.chronik.console;

import io.chronik.server.http.Request;
import java.util.Locale;

/// A page from elsewhere can make a browser send requests here, from a machine that is trusted and with a password
/// that it remembers. None of them is answered.
final class OtherSites {
    private OtherSites() {}

    static void refuse(Request request, boolean isSafeHost) {
        // Behind TLS the browser has held the name against the certificate.
        if (!isSafeHost && !request.isEncrypted())
            throw new Refusal(
                    403,
                    "the console is not served under this host name; use an address, or name it in chronik.http.hosts");
        if (isFromElsewhere(request)) throw new Refusal(403, "requests from other sites are not answered");
        // A form can send any POST but this, also in a browser that does not say where it comes from.
        if (request.method().equals("POST")
                && !request.header("Content-Type").toLowerCase(Locale.ROOT).startsWith("application/json"))
            throw new Refusal(415, "a POST needs Content-Type: application/json");
    }

    /// What the browser itself says counts first: a proxy may have changed the `Host`.
    private static boolean isFromElsewhere(Request request) {
        String site = request.header("Sec-Fetch-Site");
        if (!site.isEmpty()) return !site.equals("same-origin") && !site.equals("none");
        String origin = request.header("Origin");
        return !origin.isEmpty() && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(request.header("Host"));
    }
}
