package io.chronik.commands.client;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Finds out whether a listener uses TLS and which certificates it presents. It trusts every certificate, so it
/// must never carry a secret.
public final class TlsProbe {
    private static final int TIMEOUT_MS = 3_000;

    /// An ApiVersions v0 request, which every broker answers before authentication.
    private static final byte[] API_VERSIONS_REQUEST = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 0, -1, -1};

    private TlsProbe() {}

    /// The server's certificate chain, leaf first. Empty if the listener does not use TLS.
    ///
    /// @throws IOException if the server is unreachable or does not respond
    public static List<X509Certificate> certificates(String host, int port) throws IOException {
        List<X509Certificate> presented = handshake(host, port);
        // A TLS listener hangs up too if a busy machine takes too long to load the classes for its first handshake.
        return presented.isEmpty() ? handshake(host, port) : presented;
    }

    private static List<X509Certificate> handshake(String host, int port) throws IOException {
        RecordingTrustManager recorder = new RecordingTrustManager();
        SSLContext context = context(recorder);
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(host, port), TIMEOUT_MS);
            plain.setSoTimeout(TIMEOUT_MS);
            try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, host, port, true)) {
                socket.startHandshake();
            } catch (SSLException | EOFException e) {
                // The listener does not use TLS, or it requires a client certificate.
            }
        }
        return recorder.presented == null ? List.of() : List.of(recorder.presented);
    }

    /// Whether the listener responds to a plaintext Kafka request.
    public static boolean acceptsPlaintext(String host, int port) {
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(host, port), TIMEOUT_MS);
            plain.setSoTimeout(TIMEOUT_MS);
            plain.getOutputStream().write(API_VERSIONS_REQUEST);
            return plain.getInputStream().read() == 0; // The first byte of a size; that of a TLS alert is 21.
        } catch (IOException refused) {
            return false;
        }
    }

    static Socket unverified(Socket plain, String host) throws IOException {
        return context(new RecordingTrustManager()).getSocketFactory().createSocket(plain, host, plain.getPort(), true);
    }

    private static SSLContext context(RecordingTrustManager recorder) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {recorder}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("this JVM does not support TLS", e);
        }
    }

    private static final class RecordingTrustManager extends X509ExtendedTrustManager {
        private X509Certificate @Nullable [] presented;

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable Socket socket) {
            presented = chain;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, javax.net.ssl.@Nullable SSLEngine engine) {
            presented = chain;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {
            presented = chain;
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable Socket socket) {}

        @Override
        public void checkClientTrusted(
                X509Certificate[] chain, String type, javax.net.ssl.@Nullable SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
