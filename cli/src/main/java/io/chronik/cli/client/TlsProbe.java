package io.chronik.cli.client;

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

/// Looks at how a server takes connections, and which certificates it shows. It believes anybody, so nothing is ever
/// sent behind the handshake.
public final class TlsProbe {
    private static final int PATIENCE_MS = 3_000;

    /// ApiVersions of version 0, which every node answers before anything else.
    private static final byte[] QUESTION = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 0, -1, -1};

    private TlsProbe() {}

    /// The server's own certificate first; empty when it does not speak TLS.
    ///
    /// @throws IOException when it can not be reached, or does not say a word
    public static List<X509Certificate> certificates(String host, int port) throws IOException {
        RecordingTrustManager witness = new RecordingTrustManager();
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(host, port), PATIENCE_MS);
            plain.setSoTimeout(PATIENCE_MS);
            try (SSLSocket socket =
                    (SSLSocket) context(witness).getSocketFactory().createSocket(plain, host, port, true)) {
                socket.startHandshake();
            } catch (SSLException | EOFException e) {
                // It speaks something else, or wants to see a certificate first.
            }
        }
        return witness.shown == null ? List.of() : List.of(witness.shown);
    }

    /// Whether a Kafka client that comes without TLS has an answer.
    public static boolean acceptsPlaintext(String host, int port) {
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(host, port), PATIENCE_MS);
            plain.setSoTimeout(PATIENCE_MS);
            plain.getOutputStream().write(QUESTION);
            return plain.getInputStream().read() == 0; // The first byte of a size; that of a TLS alert is 21.
        } catch (IOException refused) {
            return false;
        }
    }

    private static SSLContext context(RecordingTrustManager witness) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {witness}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("this JVM does not support TLS", e);
        }
    }

    private static final class RecordingTrustManager extends X509ExtendedTrustManager {
        private X509Certificate @Nullable [] shown;

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable Socket socket) {
            shown = chain;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, javax.net.ssl.@Nullable SSLEngine engine) {
            shown = chain;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {
            shown = chain;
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
