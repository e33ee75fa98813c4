package io.chronik.http.auth;

import io.chronik.host.config.HttpConfig;
import io.chronik.http.protocol.Request;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// What a request claims about its sender. Nothing has been verified yet.
///
/// @param isPrivate whether the request is safe from eavesdropping: it came over TLS or from this machine
/// @param login the user name and password from `Authorization: Basic`
public record HttpCredentials(
        InetAddress from, boolean isPrivate, @Nullable Login login) {
    public static final String BASIC_CHALLENGE = "Basic realm=\"Chronik\", charset=\"UTF-8\"";
    public static final String INSECURE_CONNECTION =
            "passwords are accepted over https only, or from the node's own machine; a proxy that terminates TLS"
                    + " must be listed in " + HttpConfig.TRUSTED_PROXIES + " and send X-Forwarded-Proto";

    private static final String BASIC = "basic ";

    public record Login(String user, String password) {
        @Override
        public String toString() {
            return user;
        }
    }

    public static HttpCredentials of(Request request) {
        InetAddress from = request.client().address();
        boolean isPrivate = request.client().isEncrypted() || from.isLoopbackAddress();
        return new HttpCredentials(from, isPrivate, parseBasic(request.header("Authorization")));
    }

    /// Null for another scheme or a malformed value.
    private static @Nullable Login parseBasic(String header) {
        if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) return null;
        try {
            byte[] decoded =
                    Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
            String text = new String(decoded, StandardCharsets.UTF_8);
            int colon = text.indexOf(':');
            return colon <= 0 ? null : new Login(text.substring(0, colon), text.substring(colon + 1));
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }
}
