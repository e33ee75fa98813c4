package io.chronik.security.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.host.config.sasl.OidcConfig;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.stream.Stream;
import org.jose4j.base64url.Base64Url;

/// Tells a service's access token from a person's. A token is a person's unless it shows that a client got it for
/// itself, because some providers put nothing personal into a person's token. Pure.
final class ServiceMarks {
    private static final List<String> PERSONAL_CLAIMS = List.of("sid", "auth_time", "amr", "uid", "name");
    private static final List<String> CLIENT_CLAIMS = List.of("client_id", "azp", "cid", "appid");
    /// The marks of Auth0, Entra ID and Keycloak.
    private static final List<String> CONDITIONS = List.of("gty=client-credentials", "idtyp=app", "clientHost");

    private ServiceMarks() {}

    static boolean isService(Claims token, OidcConfig config) {
        if (isDexClient(token)) return true;
        if (PERSONAL_CLAIMS.stream().anyMatch(token::has)) return false;
        return Stream.concat(CONDITIONS.stream(), config.serviceClaims().stream())
                        .anyMatch(token::meets)
                || isEntraApplication(token)
                || isAboutItsClient(token);
    }

    /// A person's `sub` differs from the object id, and a person's token has scopes.
    private static boolean isEntraApplication(Claims token) {
        return token.has("tid") && token.has("oid") && token.text("oid").equals(token.text("sub")) && !token.has("scp");
    }

    /// RFC 9068, section 2.2. Auth0 adds a suffix.
    private static boolean isAboutItsClient(Claims token) {
        String subject = token.text("sub");
        return CLIENT_CLAIMS.stream()
                .filter(token::has)
                .map(token::text)
                .anyMatch(client -> subject.equals(client) || subject.equals(client + "@clients"));
    }

    /// Dex may name the client only as the audience. With the scope `profile`, it gives a client a `name`.
    private static boolean isDexClient(Claims token) {
        return Stream.concat(token.texts("azp").stream(), token.texts("aud").stream())
                .anyMatch(client -> token.text("sub").equals(dexSubject(client)));
    }

    /// A Protobuf message with the client id as its only field. A person's has the connector as a second one.
    private static String dexSubject(String client) {
        byte[] id = client.getBytes(UTF_8);
        var message = new ByteArrayOutputStream();
        message.write(0x0a);
        int length = id.length;
        for (; length > 0x7f; length >>>= 7) message.write((length & 0x7f) | 0x80);
        message.write(length);
        message.writeBytes(id);
        return Base64Url.encode(message.toByteArray());
    }
}
