package io.chronik.http.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.base.Digests;
import io.chronik.http.auth.HttpCredentials.Login;
import java.util.LinkedHashSet;
import java.util.UUID;

/// Remembers salted digests of credentials that were rejected recently. A browser repeats the password of a proxy with
/// every request, and only its first appearance is a failed attempt that deserves a log line and a delay.
/// Thread-safe.
final class RejectedPasswords {
    private static final int MAX_REMEMBERED = 1_000;

    private final String salt = UUID.randomUUID().toString();
    private final LinkedHashSet<String> digests = new LinkedHashSet<>();

    /// Returns true if these credentials were not remembered yet.
    synchronized boolean add(Login login) {
        boolean isNew = digests.add(digest(salt + login.user() + ":" + login.password()));
        if (digests.size() > MAX_REMEMBERED) digests.removeFirst();
        return isNew;
    }

    private static String digest(String text) {
        return Digests.sha256Hex(text.getBytes(UTF_8));
    }
}
