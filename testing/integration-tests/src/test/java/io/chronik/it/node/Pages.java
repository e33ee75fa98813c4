package io.chronik.it.node;

import io.chronik.harness.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// Fetches a node's HTTP endpoints.
public final class Pages {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private Pages() {}

    /// `address` is host:port, `path` begins with a slash.
    public static HttpResponse<String> get(String address, String path) {
        return get(HTTP, "http://" + address + path);
    }

    /// By `https://`, from a server whose certificate one of `authorities` has signed (a PEM file).
    public static HttpResponse<String> getEncrypted(String address, String path, Path authorities) {
        try {
            return getEncrypted(address, path, trusting(authorities));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    public static HttpResponse<String> getEncrypted(String address, String path, SSLContext tls) {
        try (HttpClient client = HttpClient.newBuilder().sslContext(tls).build()) {
            return get(client, "https://" + address + path);
        }
    }

    public static SSLContext trusting(Path authorities) throws GeneralSecurityException, IOException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream pem = Files.newInputStream(authorities)) {
            for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(pem))
                trusted.setCertificateEntry("authority " + trusted.size(), each);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        return tls;
    }

    private static HttpResponse<String> get(HttpClient client, String address) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address))
                .timeout(Deadline.ofRequest())
                .build();
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
