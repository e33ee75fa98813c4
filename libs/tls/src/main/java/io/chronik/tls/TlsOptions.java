package io.chronik.tls;

import io.chronik.host.config.NodeSettings;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The TLS settings of one listener apart from its keys. Makes contexts of them, with BoringSSL where that can honour
/// the settings and with the JDK's engine otherwise. Nothing of either is loaded before the first context.
///
/// @param anyClientKey whether client certificates may have any key type, of which BoringSSL verifies only some
/// @param protocols as the settings name them; empty for the default
/// @param suites as the settings name them; empty for the default
/// @param provider `ssl.provider`; empty when it is not set
record TlsOptions(
        String listener,
        ClientAuth clientAuth,
        boolean anyClientKey,
        List<String> protocols,
        List<String> suites,
        String provider) {
    private static final Logger LOG = LoggerFactory.getLogger(TlsOptions.class);
    private static final String CLIENT_AUTH = "ssl.client.auth";
    private static final String JDK = "SunJSSE";
    private static final String BORING_SSL = "BoringSSL";

    /// The options for a listener with keys from files. `settings` are all of the node's.
    static TlsOptions of(NodeSettings settings, String listener, SecurityProtocol protocol) {
        // With SASL, only the listener's own setting asks for a certificate (KIP-684).
        ClientAuth clientAuth = protocol == SecurityProtocol.SSL
                ? clientAuth(settings.ofListener(listener).text(CLIENT_AUTH).orElse(""))
                : ownClientAuth(settings, listener);
        return of(settings, listener, clientAuth, clientAuth != ClientAuth.NONE);
    }

    /// The options for a listener with the certificate that `chronik security init` issued. The listener's own
    /// `ssl.client.auth=required` replaces `usual`.
    static TlsOptions ofCluster(NodeSettings settings, String listener, ClientAuth usual) {
        boolean required = ownClientAuth(settings, listener) == ClientAuth.REQUIRE;
        return of(settings, listener, required ? ClientAuth.REQUIRE : usual, false);
    }

    /// The options for both ends of connections between nodes, which always authenticate each other.
    static TlsOptions ofNodes(NodeSettings settings, String listener) {
        return of(settings, listener, ClientAuth.REQUIRE, false);
    }

    private static TlsOptions of(NodeSettings settings, String listener, ClientAuth clientAuth, boolean anyClientKey) {
        NodeSettings own = settings.ofListener(listener);
        return new TlsOptions(
                listener,
                clientAuth,
                anyClientKey,
                own.list(CipherPolicy.PROTOCOLS),
                own.list(CipherPolicy.SUITES),
                own.text("ssl.provider").orElse(""));
    }

    private static ClientAuth ownClientAuth(NodeSettings settings, String listener) {
        String name = "listener.name." + listener.toLowerCase(Locale.ROOT) + "." + CLIENT_AUTH;
        return clientAuth(settings.set().getOrDefault(name, "").strip());
    }

    private static ClientAuth clientAuth(String value) {
        return switch (value) {
            case "required" -> ClientAuth.REQUIRE;
            case "requested" -> ClientAuth.OPTIONAL;
            default -> ClientAuth.NONE;
        };
    }

    /// Logs what the operator should know about the result.
    SslContext server(KeyMaterial keys) throws InvalidKeysException {
        CipherPolicy policy = CipherPolicy.of(protocols, suites);
        requireSuite(policy, keys);
        Optional<String> needsJdk = needsJdk(policy, keys);
        SslContext context = needsJdk.isPresent()
                ? jdk(keys, trustManagers(keys), policy, false)
                : boringSsl(SslContextBuilder.forServer(keys.key(), chain(keys)).clientAuth(clientAuth), keys, policy);
        report(policy, keys, needsJdk);
        return context;
    }

    /// Does not verify host names: nodes are identified by their ids.
    SslContext client(KeyMaterial keys) throws InvalidKeysException {
        CipherPolicy policy = CipherPolicy.of(protocols, suites);
        if (needsJdk(policy, keys).isPresent()) return jdk(keys, trustManagers(keys), policy, true);
        SslContextBuilder builder = SslContextBuilder.forClient().endpointIdentificationAlgorithm(null);
        return boringSsl(builder.keyManager(keys.key(), chain(keys)), keys, policy);
    }

    /// A context with the JDK's engine, which Kafka's clients need.
    SslContext jdkClient(KeyMaterial keys, TrustManager trust) throws InvalidKeysException {
        return jdk(keys, new TrustManager[] {trust}, CipherPolicy.of(protocols, suites), true);
    }

    private static X509Certificate[] chain(KeyMaterial keys) {
        return keys.chain().toArray(X509Certificate[]::new);
    }

    private static TrustManager[] trustManagers(KeyMaterial keys) throws InvalidKeysException {
        return JdkTls.trusting(keys.authorities()).getTrustManagers();
    }

    private void requireSuite(CipherPolicy policy, KeyMaterial keys) throws InvalidKeysException {
        if (keys.entries().stream().anyMatch(entry -> policy.hasSuiteFor(entry.algorithm()))) return;
        String algorithm = keys.entries().getFirst().algorithm();
        throw new InvalidKeysException("listener " + listener + " has a key of type " + algorithm
                + ", and no enabled cipher suite"
                + " works with it; "
                + (algorithm.equals("DSA")
                        ? "DSA needs TLSv1.2 and a TLS_DHE_DSS suite that " + CipherPolicy.DISABLED_BY
                                + " permits, so better use an RSA or EC key"
                        : "add one to " + CipherPolicy.SUITES + ", such as TLS_AES_256_GCM_SHA384 for TLSv1.3"));
    }

    private Optional<String> needsJdk(CipherPolicy policy, KeyMaterial keys) {
        if (provider.equalsIgnoreCase(JDK)) return Optional.of("ssl.provider is " + JDK);
        if (anyClientKey && !provider.equalsIgnoreCase(BORING_SSL))
            return Optional.of("it verifies client certificates of every key type; if all are RSA, P-256 or P-384,"
                    + " ssl.provider=" + BORING_SSL + " is faster");
        return BoringSsl.obstacle(policy, !suites.isEmpty(), keys, System.getProperties());
    }

    /// A context that is not made by Netty's builder, which would load Bouncy Castle.
    private SslContext jdk(KeyMaterial keys, TrustManager[] trust, CipherPolicy policy, boolean isClient)
            throws InvalidKeysException {
        return new JdkSslContext(
                JdkTls.context(keys.entries(), trust),
                isClient,
                policy.suites(),
                IdentityCipherSuiteFilter.INSTANCE,
                ApplicationProtocolConfig.DISABLED,
                clientAuth,
                policy.protocols().toArray(String[]::new),
                false);
    }

    private SslContext boringSsl(SslContextBuilder builder, KeyMaterial keys, CipherPolicy policy)
            throws InvalidKeysException {
        if (!keys.authorities().isEmpty()) builder.trustManager(keys.authorities());
        try {
            return builder.sslProvider(SslProvider.OPENSSL)
                    .protocols(policy.protocols())
                    .ciphers(BoringSsl.suites(policy))
                    .build();
        } catch (SSLException | IllegalArgumentException e) {
            String cause = e.getCause() == null ? "" : ": " + e.getCause().getMessage();
            throw new InvalidKeysException(
                    "listener " + listener + " cannot use its TLS keys: " + e.getMessage() + cause, e);
        }
    }

    private void report(CipherPolicy policy, KeyMaterial keys, Optional<String> needsJdk) {
        needsJdk.ifPresent(reason -> LOG.atInfo()
                .addKeyValue("listener", listener)
                .addKeyValue("reason", reason)
                .log("TLS uses the JDK's engine"));
        if (!policy.disabled().isEmpty())
            LOG.atWarn()
                    .addKeyValue("listener", listener)
                    .addKeyValue("disabled", String.join(",", policy.disabled()))
                    .log("ssl.enabled.protocols or ssl.cipher.suites names what the JDK's jdk.tls.disabledAlgorithms"
                            + " does not permit; it is not offered");
        if (!provider.isEmpty() && !provider.equalsIgnoreCase(JDK) && !provider.equalsIgnoreCase(BORING_SSL))
            LOG.atWarn()
                    .addKeyValue("listener", listener)
                    .addKeyValue("provider", provider)
                    .log("ssl.provider is ignored: the providers are SunJSSE and BoringSSL");
        if (clientAuth != ClientAuth.NONE && keys.authorities().isEmpty())
            LOG.atWarn()
                    .addKeyValue("listener", listener)
                    .log("ssl.client.auth without ssl.truststore.location accepts certificates from every CA in the"
                            + " JVM's default truststore");
    }
}
