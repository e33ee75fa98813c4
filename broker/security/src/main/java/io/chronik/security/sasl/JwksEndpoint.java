package io.chronik.security.sasl;

import io.chronik.net.tls.HandshakeFailure;
import io.chronik.tls.HttpsSocketFactory;
import io.chronik.tls.InvalidKeysException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the key set at `sasl.oauthbearer.jwks.endpoint.url`, from a file or an HTTP server. Redirects are not
/// followed. It uses `HttpURLConnection`, because `HttpClient` rejects host names with an underscore, as in Docker.
final class JwksEndpoint implements JwksCache.Source {
    private static final Logger LOG = LoggerFactory.getLogger(JwksEndpoint.class);
    private static final int MAX_BYTES = 1_048_576;
    private static final int TIMEOUT_MS = 5_000;

    private final URI address;
    private final Map<String, String> tls;
    private volatile FileTime read = FileTime.fromMillis(0);

    /// `tls` are Kafka's `ssl.*` options. Their files are read for each request, so they can be renewed.
    JwksEndpoint(URI address, Map<String, String> tls) {
        this.address = address;
        this.tls = tls;
    }

    /// Fails for bad TLS files. A key set in a file only gets a warning, because it may be written later.
    void checkFiles() throws InvalidKeysException {
        if (!tls.isEmpty()) {
            var _ = sockets();
        }
        if (!isFile()) return;
        try {
            var _ = VerificationKey.parseSet(read());
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("source", address)
                    .addKeyValue("reason", e instanceof NoSuchFileException ? "there is no such file" : e.getMessage())
                    .log(
                            "cannot read sasl.oauthbearer.jwks.endpoint.url; every token is rejected until it can be read");
        }
    }

    private HttpsSocketFactory sockets() throws InvalidKeysException {
        try {
            return HttpsSocketFactory.of(tls);
        } catch (InvalidKeysException bad) {
            throw new InvalidKeysException("the JAAS options of OAUTHBEARER: " + bad.getMessage(), bad);
        }
    }

    private boolean isFile() {
        return "file".equalsIgnoreCase(address.getScheme());
    }

    @Override
    public boolean hasChanged() {
        try {
            return isFile() && !Files.getLastModifiedTime(Path.of(address)).equals(read);
        } catch (IOException gone) {
            return false;
        }
    }

    @Override
    public byte[] read() throws IOException {
        if (!isFile()) return fetched();
        Path file = Path.of(address);
        FileTime time = Files.getLastModifiedTime(file);
        try (InputStream in = Files.newInputStream(file)) {
            byte[] keys = bounded(in, Long.MAX_VALUE);
            read = time;
            return keys;
        }
    }

    private byte[] fetched() throws IOException {
        long endNs = System.nanoTime() + TIMEOUT_MS * 1_000_000L;
        HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection();
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        connection.setRequestProperty("Accept", "application/json");
        try {
            if (!tls.isEmpty() && connection instanceof HttpsURLConnection https) https.setSSLSocketFactory(sockets());
            int status = connection.getResponseCode();
            if (status != HttpURLConnection.HTTP_OK)
                throw new IOException("the server responded with status " + status);
            try (InputStream in = connection.getInputStream()) {
                return bounded(in, endNs);
            }
        } catch (InvalidKeysException bad) {
            throw new IOException(bad.getMessage(), bad);
        } catch (SSLHandshakeException e) {
            throw new IOException(
                    HandshakeFailure.reason(e) + "; TLS for this URL is set by the ssl.* options of the OAUTHBEARER"
                            + " JAAS configuration, such as ssl.truststore.location",
                    e);
        } finally {
            connection.disconnect();
        }
    }

    private static byte[] bounded(InputStream in, long endNs) throws IOException {
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        byte[] part = new byte[8_192];
        for (int count; (count = in.read(part)) >= 0; ) {
            read.write(part, 0, count);
            if (read.size() > MAX_BYTES) throw new IOException("the JWKS is larger than " + MAX_BYTES + " bytes");
            if (endNs != Long.MAX_VALUE && System.nanoTime() - endNs > 0)
                throw new IOException("the response took longer than " + TIMEOUT_MS + " ms");
        }
        return read.toByteArray();
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
