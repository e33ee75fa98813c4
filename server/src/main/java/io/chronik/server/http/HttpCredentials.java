package io.chronik.server.http;

import io.chronik.server.config.HttpConfig;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// Who asks for a page.
///
/// @param isPrivate nobody can have listened: it came over TLS, or from this machine
/// @param login the name and password that came along (`Authorization: Basic`), not looked at yet
public record HttpCredentials(
        InetAddress from, boolean isPrivate, @Nullable Login login) {
    public static final String NOT_PRIVATE = "passwords are taken over https only, or from the node's own machine;"
            + " a proxy that terminates TLS must be in " + HttpConfig.TRUSTED_PROXIES + " and send X-Forwarded-Proto";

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
        return new HttpCredentials(from, isPrivate, login(request.headers().get("Authorization")));
    }

    /// Null for whatever is none.
    static @Nullable Login login(@Nullable String header) {
        if (header == null || !header.regionMatches(true, 0, BASIC, 0, BASIC.length())) return null;
        try {
            byte[] decoded =
                    Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
            String text = new String(decoded, StandardCharsets.UTF_8);
            int colon = text.indexOf(':');
            return colon <= 0 ? null : new Login(text.substring(0, colon), text.substring(colon + 1));
        } catch (IllegalArgumentException noBase64) {
            return null;
        }
    }
}
