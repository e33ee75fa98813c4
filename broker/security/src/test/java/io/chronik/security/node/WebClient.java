package io.chronik.security.node;

import io.chronik.tls.TestCa;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.KeyStore;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// The JDK's HTTP client, which keeps its connections, and knows one authority.
final class WebClient implements AutoCloseable {
    static final int NO_ANSWER = 0;

    private final HttpClient client;

    WebClient(TestCa authority) throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("authority", authority.certificate());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        client = HttpClient.newBuilder().sslContext(tls).build();
    }

    /// Of /readyz, or [#NO_ANSWER] when the connection ends.
    int status(String scheme, int port) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(scheme + "://127.0.0.1:" + port + "/readyz"))
                .timeout(Duration.ofSeconds(30))
                .build();
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofString()).statusCode();
        } catch (IOException refused) {
            return NO_ANSWER;
        }
    }

    static int statusOfNew(String scheme, int port, TestCa authority) throws Exception {
        try (WebClient client = new WebClient(authority)) {
            return client.status(scheme, port);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
