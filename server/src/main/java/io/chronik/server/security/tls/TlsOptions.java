package io.chronik.server.security.tls;

import io.chronik.server.config.NodeSettings;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// How TLS is spoken, whatever the keys are. Without `ciphers` the provider's own.
record TlsOptions(ClientAuth clientAuth, List<String> protocols, List<String> ciphers) {
    private static final String CLIENT_AUTH = "ssl.client.auth";
    /// Of private keys, those that BoringSSL takes here.
    private static final Set<String> NATIVE_KEYS = Set.of("RSA", "EC");

    static TlsOptions of(NodeSettings settings, String listener, SecurityProtocol protocol) {
        NodeSettings own = settings.ofListener(listener);
        // With SASL a certificate is asked for only where the listener's own settings say so (KIP-684).
        boolean asked = protocol == SecurityProtocol.SSL
                || settings.isSet("listener.name." + listener.toLowerCase(Locale.ROOT) + "." + CLIENT_AUTH);
        ClientAuth clientAuth = !asked
                ? ClientAuth.NONE
                : switch (own.text(CLIENT_AUTH).orElse("none")) {
                    case "required" -> ClientAuth.REQUIRE;
                    case "requested" -> ClientAuth.OPTIONAL;
                    default -> ClientAuth.NONE;
                };
        return new TlsOptions(clientAuth, own.list("ssl.enabled.protocols"), own.list("ssl.cipher.suites"));
    }

    SslContext server(KeyMaterial keys) throws BadKeys {
        return built(forServer(keys), keys, providerFor(keys));
    }

    SslContext client(KeyMaterial keys) throws BadKeys {
        return built(forClient(keys), keys, providerFor(keys));
    }

    /// Names of hosts are not looked at: nodes are known by their ids.
    static SslContextBuilder forClient(KeyMaterial keys) {
        return SslContextBuilder.forClient()
                .keyManager(keys.key(), keys.chain().toArray(X509Certificate[]::new))
                .endpointIdentificationAlgorithm(null);
    }

    private SslContextBuilder forServer(KeyMaterial keys) {
        return SslContextBuilder.forServer(keys.key(), keys.chain().toArray(X509Certificate[]::new))
                .clientAuth(clientAuth);
    }

    private static SslProvider providerFor(KeyMaterial keys) {
        boolean fast = OpenSsl.isAvailable() && NATIVE_KEYS.contains(keys.key().getAlgorithm());
        return fast ? SslProvider.OPENSSL : SslProvider.JDK;
    }

    private SslContext built(SslContextBuilder builder, KeyMaterial keys, SslProvider provider) throws BadKeys {
        if (!keys.authorities().isEmpty()) builder.trustManager(keys.authorities());
        if (!protocols.isEmpty()) builder.protocols(protocols);
        if (!ciphers.isEmpty()) builder.ciphers(ciphers);
        try {
            return builder.sslProvider(provider).build();
        } catch (SSLException | IllegalArgumentException e) {
            throw new BadKeys("TLS can not use these keys and ciphers: " + e.getMessage(), e);
        }
    }
}
