package io.chronik.tls;

import io.chronik.metadata.config.ListValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/// Sockets for a connection to an HTTPS server, with the truststore, client key, versions and cipher suites that
/// Kafka's `ssl.*` options name. The caller verifies the host name, as `HttpsURLConnection` does.
public final class HttpsSocketFactory extends SSLSocketFactory {
    private final SSLSocketFactory sockets;
    private final CipherPolicy policy;

    private HttpsSocketFactory(SSLSocketFactory sockets, CipherPolicy policy) {
        this.sockets = sockets;
        this.policy = policy;
    }

    /// Reads the files that `options` name: blocks on the disk.
    public static HttpsSocketFactory of(Map<String, String> options) throws InvalidKeysException {
        KeyFiles files = new KeyFiles(options);
        KeyFiles.Content content = files.read();
        List<KeyEntry> keys = files.keys(content);
        CipherPolicy policy = CipherPolicy.of(
                ListValue.elements(options.getOrDefault(CipherPolicy.PROTOCOLS, "")),
                ListValue.elements(options.getOrDefault(CipherPolicy.SUITES, "")));
        SSLContext context =
                JdkTls.context(keys, JdkTls.trusting(files.authorities(content)).getTrustManagers());
        return new HttpsSocketFactory(context.getSocketFactory(), policy);
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return policy.suites().toArray(String[]::new);
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return getDefaultCipherSuites();
    }

    @Override
    public Socket createSocket() throws IOException {
        return restricted(sockets.createSocket());
    }

    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
        return restricted(sockets.createSocket(plain, host, port, autoClose));
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return restricted(sockets.createSocket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return restricted(sockets.createSocket(host, port, local, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return restricted(sockets.createSocket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return restricted(sockets.createSocket(host, port, local, localPort));
    }

    private Socket restricted(Socket socket) {
        SSLSocket tls = (SSLSocket) socket;
        tls.setEnabledProtocols(policy.protocols().toArray(String[]::new));
        tls.setEnabledCipherSuites(getDefaultCipherSuites());
        return tls;
    }
}
