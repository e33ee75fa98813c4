package io.chronik.http.auth;

import io.chronik.http.auth.UserDirectory.User;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// The users who have logged in at this node, by a random token that the client sends with each request. The token is
/// not a cookie, so a browser never adds it to a forged request. Times are monotonic. Thread-safe.
final class Sessions {
    static final long IDLE_MS = TimeUnit.HOURS.toMillis(8);

    /// Beyond this limit, the user's least recently used session ends.
    static final int MAX_PER_USER = 100;

    private static final int TOKEN_BYTES = 32;

    private record Session(User user, long usedMs) {
        boolean isExpired(long nowMs) {
            return nowMs - usedMs > IDLE_MS || !user.isValid().getAsBoolean();
        }
    }

    private final SecureRandom random = new SecureRandom();
    private final Map<String, Session> byToken = new LinkedHashMap<>();

    synchronized String begin(User user, long nowMs) {
        byToken.values().removeIf(session -> session.isExpired(nowMs));
        List<String> own = byToken.entrySet().stream()
                .filter(each -> each.getValue().user.principal().equals(user.principal()))
                .map(Map.Entry::getKey)
                .toList();
        if (own.size() == MAX_PER_USER) end(own.getFirst());
        byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        String token = HexFormat.of().formatHex(bytes);
        byToken.put(token, new Session(user, nowMs));
        return token;
    }

    synchronized Optional<KafkaPrincipal> use(String token, long nowMs) {
        Session session = byToken.remove(token);
        if (session == null || session.isExpired(nowMs)) return Optional.empty();
        byToken.put(token, new Session(session.user, nowMs));
        return Optional.of(session.user.principal());
    }

    synchronized void end(String token) {
        byToken.remove(token);
    }
}
