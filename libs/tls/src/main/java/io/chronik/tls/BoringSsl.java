package io.chronik.tls;

import io.netty.handler.ssl.OpenSsl;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/// What BoringSSL can do. It is the faster engine, and is used only where it does exactly what the configuration says
/// (`docs/design/security.md`).
final class BoringSsl {
    /// BoringSSL always offers all of these.
    private static final Set<String> TLS_13_SUITES =
            Set.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");
    /// The curves whose signatures it both makes and verifies.
    private static final Set<Integer> CURVE_BITS = Set.of(256, 384);
    /// System properties that can restrict a handshake in ways that only the JDK's engine knows.
    private static final List<String> JDK_PROPERTIES = List.of(
            "java.security.properties",
            "jdk.tls.namedGroups",
            "jdk.tls.server.SignatureSchemes",
            "jdk.tls.client.SignatureSchemes",
            "javax.net.debug");

    private BoringSsl() {}

    /// Why the JDK's engine must be used; empty when BoringSSL can be. `everySuite`: the operator named the suites, so
    /// none of them may be left out.
    static Optional<String> obstacle(CipherPolicy policy, boolean everySuite, KeyMaterial keys, Properties system) {
        for (String property : JDK_PROPERTIES)
            if (system.getProperty(property) != null) return Optional.of(property + " is set");
        if (keys.entries().size() > 1) return Optional.of("the keystore has several keys");
        if (!supports(keys.certificate().getPublicKey())) return Optional.of("BoringSSL does not support this key");
        if (!Set.of(CipherPolicy.TLS_12, CipherPolicy.TLS_13).containsAll(policy.protocols()))
            return Optional.of("versions before TLS 1.2 are enabled");
        if (policy.protocols().contains(CipherPolicy.TLS_13) && !policy.suites().containsAll(TLS_13_SUITES))
            return Optional.of("BoringSSL cannot restrict the cipher suites of TLS 1.3");
        if (!OpenSsl.isAvailable()) return Optional.of("BoringSSL is not available on this platform");
        List<String> supported = suites(policy);
        if (supported.isEmpty() || (everySuite && !supported.equals(policy.suites())))
            return Optional.of("BoringSSL does not support all of the cipher suites");
        return Optional.empty();
    }

    /// The policy's cipher suites that BoringSSL supports.
    static List<String> suites(CipherPolicy policy) {
        return policy.suites().stream()
                .filter(suite -> TLS_13_SUITES.contains(suite) || OpenSsl.isCipherSuiteAvailable(suite))
                .toList();
    }

    private static boolean supports(PublicKey key) {
        return key instanceof ECPublicKey curve
                ? CURVE_BITS.contains(curve.getParams().getCurve().getField().getFieldSize())
                : key.getAlgorithm().equals("RSA");
    }
}
