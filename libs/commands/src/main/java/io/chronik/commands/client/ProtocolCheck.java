package io.chronik.commands.client;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;

/// Detects a listener that uses a different `security.protocol` than the client. Such a listener just closes the
/// connection, and Kafka clients then retry until their timeout.
///
/// The check starts as the client itself would, so a correct configuration costs one request and leaves no warning
/// in the node's log. It reports only what a second connection has confirmed, and leaves everything else to the
/// client.
final class ProtocolCheck {
    private static final String OR_LOG_IN = "; with single sign-on, run `chronik login`";
    private static final int TIMEOUT_MS = 1_500;
    /// Every broker since Kafka 1.0 supports it.
    private static final short METADATA_VERSION = 4;

    private final Map<String, String> properties;
    private final boolean encrypted;
    private final boolean authenticates;

    /// `properties` are the client's.
    ProtocolCheck(Map<String, String> properties) {
        String protocol = properties.getOrDefault("security.protocol", "").toUpperCase(Locale.ROOT);
        this.properties = properties;
        this.encrypted = protocol.strip().endsWith("SSL");
        this.authenticates = protocol.strip().startsWith("SASL_");
    }

    static String tlsOnly(String address) {
        return address + " requires TLS; set security.protocol=SSL or SASL_SSL in a client properties file, and pass it"
                + " with --command-config FILE or CHRONIK_COMMAND_CONFIG" + OR_LOG_IN;
    }

    static String noTls(String address) {
        return address + " does not use TLS; set security.protocol to PLAINTEXT or SASL_PLAINTEXT";
    }

    /// Describes the mismatch in one line, if there is one. `connected` is a new connection to `host`, which this
    /// closes.
    Optional<String> mismatch(Socket connected, String host) {
        int port = connected.getPort();
        String address = host + ":" + port;
        @Nullable SSLSocketFactory tls;
        try {
            tls = encrypted ? tlsSockets() : null;
        } catch (KafkaException badKeys) {
            return Optional.empty();
        }
        boolean established = false;
        try (Socket socket = established(connected, host, tls)) {
            established = true;
            var _ = RawRequest.send(socket, firstRequest());
            return Optional.empty();
        } catch (SocketTimeoutException slow) {
            return Optional.empty();
        } catch (IOException closed) {
            if (!established)
                return isHangUp(closed) && TlsProbe.acceptsPlaintext(host, port)
                        ? Optional.of(noTls(address))
                        : Optional.empty();
            if (!encrypted && speaksTls(host, port)) return Optional.of(tlsOnly(address));
            return authenticates || !isHangUp(closed) ? Optional.empty() : saslRequired(connected, host, tls);
        }
    }

    private SSLSocketFactory tlsSockets() {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(properties));
            return factory.sslContext().getSocketFactory();
        }
    }

    private static Socket established(Socket connected, String host, @Nullable SSLSocketFactory tls)
            throws IOException {
        connected.setSoTimeout(TIMEOUT_MS);
        connected.setTcpNoDelay(true);
        if (tls == null) return connected;
        SSLSocket socket = (SSLSocket) tls.createSocket(connected, host, connected.getPort(), true);
        socket.startHandshake();
        return socket;
    }

    /// ApiVersions is the only request that a SASL listener serves before authentication.
    private AbstractRequest firstRequest() {
        return authenticates
                ? new ApiVersionsRequest.Builder().build((short) 0)
                : new MetadataRequest(new MetadataRequestData().setTopics(List.of()), METADATA_VERSION);
    }

    /// Whether the peer hung up, other than by a TLS alert or a rejected certificate, which the client reports by
    /// itself.
    private static boolean isHangUp(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause())
            if (cause instanceof EOFException || cause instanceof SocketException) return true;
        return false;
    }

    private static boolean speaksTls(String host, int port) {
        try {
            return !TlsProbe.certificates(host, port).isEmpty();
        } catch (IOException unknown) {
            return false;
        }
    }

    /// Only a SASL listener answers an unknown mechanism with the list of its own.
    private Optional<String> saslRequired(Socket closed, String host, @Nullable SSLSocketFactory tls) {
        try (Socket plain = new Socket()) {
            plain.connect(closed.getRemoteSocketAddress(), TIMEOUT_MS);
            var response = RawRequest.saslHandshake(established(plain, host, tls), "NONE");
            if (response.error() != Errors.UNSUPPORTED_SASL_MECHANISM) return Optional.empty();
            return Optional.of(host + ":" + closed.getPort() + " requires SASL authentication ("
                    + String.join(", ", response.enabledMechanisms()) + "); set security.protocol="
                    + (encrypted ? "SASL_SSL" : "SASL_PLAINTEXT")
                    + ", sasl.mechanism and sasl.jaas.config in the file of --command-config or CHRONIK_COMMAND_CONFIG"
                    + OR_LOG_IN);
        } catch (IOException | RuntimeException unknown) {
            return Optional.empty();
        }
    }
}
