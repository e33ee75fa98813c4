package io.chronik.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.base.Digests;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.security.scram.ScramCredential;

/// The server's side of SCRAM-SHA-256 (RFC 5802), without channel binding. Kafka's own server does not fit, because
/// PostgreSQL's clients name the user in the startup message and leave it out here.
final class ScramExchange {
    private static final Pattern FIRST = Pattern.compile("([ny],,)(n=[^,]*,r=([^,]+)(?:,.*)?)");
    private static final Pattern FINAL = Pattern.compile("(c=([^,]+),r=([^,]+)(?:,.*)?),p=([A-Za-z0-9+/]{43}=)");

    private final ScramCredential credential;
    private final Matcher first;
    private final String nonce;

    ScramExchange(ScramCredential credential, String clientFirst, String serverNonce) {
        this.credential = credential;
        this.first = parse(FIRST, clientFirst);
        this.nonce = first.group(3) + serverNonce;
    }

    String challenge() {
        return "r=" + nonce + ",s=" + base64(credential.salt()) + ",i=" + credential.iterations();
    }

    /// The server's last message; empty if the client does not know the password.
    Optional<String> verify(String clientFinal) {
        Matcher last = parse(FINAL, clientFinal);
        if (!last.group(2).equals(base64(first.group(1).getBytes(UTF_8)))
                || !last.group(3).equals(nonce)) return Optional.empty();
        String transcript = first.group(2) + "," + challenge() + "," + last.group(1);
        byte[] clientKey = Base64.getDecoder().decode(last.group(4));
        byte[] signature = hmac(credential.storedKey(), transcript);
        for (int i = 0; i < clientKey.length; i++) clientKey[i] ^= signature[i];
        if (!MessageDigest.isEqual(Digests.sha256().digest(clientKey), credential.storedKey())) return Optional.empty();
        return Optional.of("v=" + base64(hmac(credential.serverKey(), transcript)));
    }

    private static Matcher parse(Pattern form, String message) {
        Matcher matcher = form.matcher(message);
        if (!matcher.matches())
            throw PgError.fatal(
                    SqlState.PROTOCOL_VIOLATION, "malformed SCRAM message; channel binding is not supported");
        return matcher;
    }

    private static byte[] hmac(byte[] key, String text) {
        return Digests.hmac(new SecretKeySpec(key, "HmacSHA256"), text.getBytes(UTF_8));
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
