package io.chronik.metadata.security;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// A credential that the cluster has issued to a person for a fixed time. Times are in milliseconds since the epoch.
///
/// @param user with the groups that the identity provider named when the login began
/// @param from the client's address then
/// @param digest of the secret and, for [Method#PASSWORD], of the password that it was exchanged for
/// @param scram the secret as the SCRAM password of the user name `id`; only for [Method#SSO]
public record Login(
        String id,
        KafkaPrincipal user,
        Method method,
        String from,
        long issuedMs,
        long expiresMs,
        SecretBytes digest,
        Map<ScramMechanism, ScramKeys> scram) {
    public enum Method {
        SSO,
        PASSWORD
    }

    /// What a node's clock may be behind the one that issued a login.
    private static final long CLOCK_SKEW_MS = 3_600_000;

    public Login {
        scram = Collections.unmodifiableSortedMap(new TreeMap<>(scram));
    }

    /// A login from a clock that was far ahead is not valid, since it would outlive its lifetime.
    public boolean isValidAt(long nowMs) {
        return nowMs < expiresMs && nowMs >= issuedMs - CLOCK_SKEW_MS;
    }
}
