package io.chronik.tls;

import io.netty.handler.ssl.CipherSuiteConverter;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// The TLS versions and cipher suites that may be negotiated: those that `ssl.enabled.protocols` and
/// `ssl.cipher.suites` name and the JDK's security policy permits. As in Kafka, the JDK decides, so
/// `jdk.tls.disabledAlgorithms` also applies where BoringSSL does the work.
///
/// @param protocols never empty; each has at least one of the `suites`
/// @param suites never empty; in order of preference
/// @param disabled versions and suites that the settings name and the JDK does not permit
record CipherPolicy(List<String> protocols, List<String> suites, List<String> disabled) {
    static final String TLS_13 = "TLSv1.3";
    static final String TLS_12 = "TLSv1.2";
    static final String PROTOCOLS = "ssl.enabled.protocols";
    static final String SUITES = "ssl.cipher.suites";
    static final String DISABLED_BY = "jdk.tls.disabledAlgorithms";

    /// An empty list means the default: TLS 1.2 and 1.3, and the JDK's suites that have forward secrecy.
    static CipherPolicy of(List<String> namedProtocols, List<String> namedSuites) throws InvalidKeysException {
        SSLEngine jdk = jdkServer();
        List<String> disabled = new ArrayList<>();
        List<String> protocols = permitted(
                PROTOCOLS,
                namedProtocols.isEmpty() ? List.of(TLS_13, TLS_12) : namedProtocols,
                List.of(jdk.getEnabledProtocols()),
                disabled);
        List<String> suites = namedSuites.isEmpty()
                ? List.of(jdk.getEnabledCipherSuites()).stream()
                        .filter(CipherPolicy::hasForwardSecrecy)
                        .toList()
                : permitted(SUITES, standardNames(namedSuites, jdk), List.of(jdk.getSupportedCipherSuites()), disabled);
        List<String> usable = suites.stream()
                .filter(suite -> protocols.stream().anyMatch(protocol -> belongsTo(suite, protocol)))
                .toList();
        if (usable.isEmpty())
            throw new InvalidKeysException(
                    SUITES + " has no suite for " + String.join(" or ", protocols) + " (" + PROTOCOLS
                            + "); add one, such as TLS_AES_256_GCM_SHA384 for TLSv1.3 or"
                            + " TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384 for TLSv1.2");
        return new CipherPolicy(
                protocols.stream()
                        .filter(protocol -> usable.stream().anyMatch(suite -> belongsTo(suite, protocol)))
                        .toList(),
                usable,
                List.copyOf(disabled));
    }

    /// Whether a server can authenticate with a key of this algorithm in at least one of the suites.
    boolean hasSuiteFor(String keyAlgorithm) {
        String part = switch (keyAlgorithm) {
            case "RSA", "RSASSA-PSS" -> "_RSA_";
            case "DSA" -> "_DSS_";
            default -> "_ECDSA_";
        };
        return suites.stream().anyMatch(suite -> isOfTls13(suite) ? !keyAlgorithm.equals("DSA") : suite.contains(part));
    }

    /// The suites of TLS 1.3 name no key exchange.
    static boolean isOfTls13(String suite) {
        return !suite.contains("_WITH_") && !suite.endsWith("_SCSV");
    }

    private static boolean belongsTo(String suite, String protocol) {
        return protocol.equals(TLS_13) ? isOfTls13(suite) : suite.contains("_WITH_");
    }

    private static boolean hasForwardSecrecy(String suite) {
        return isOfTls13(suite) || suite.startsWith("TLS_ECDHE_") || suite.startsWith("TLS_DHE_");
    }

    private static List<String> permitted(String setting, List<String> named, List<String> byJdk, List<String> disabled)
            throws InvalidKeysException {
        List<String> permitted = named.stream().filter(byJdk::contains).toList();
        if (permitted.isEmpty())
            throw new InvalidKeysException(setting + ": this JDK does not permit " + String.join(", ", named) + " ("
                    + DISABLED_BY + " in its java.security); add a current one, or remove the setting");
        named.stream().filter(name -> !byJdk.contains(name)).forEach(disabled::add);
        return permitted;
    }

    /// OpenSSL's names, such as ECDHE-RSA-AES256-GCM-SHA384, are accepted too.
    private static List<String> standardNames(List<String> named, SSLEngine jdk) throws InvalidKeysException {
        Set<String> names = new LinkedHashSet<>();
        for (String name : named) {
            @Nullable String converted = name.contains("-") ? CipherSuiteConverter.toJava(name, "TLS") : name;
            try {
                jdk.setEnabledCipherSuites(new String[] {converted == null ? name : converted});
            } catch (IllegalArgumentException unknown) {
                throw new InvalidKeysException(
                        SUITES + ": " + name + " is not a cipher suite that this JDK supports; correct or remove it",
                        unknown);
            }
            names.addAll(List.of(jdk.getEnabledCipherSuites()));
        }
        return List.copyOf(names);
    }

    private static SSLEngine jdkServer() throws InvalidKeysException {
        try {
            SSLContext context = SSLContext.getInstance(TLS_13);
            context.init(new KeyManager[0], new TrustManager[0], null);
            SSLEngine engine = context.createSSLEngine();
            engine.setUseClientMode(false);
            return engine;
        } catch (GeneralSecurityException e) {
            throw new InvalidKeysException("this JDK has no TLS: " + e.getMessage(), e);
        }
    }
}
