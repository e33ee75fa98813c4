package io.chronik.objectstore.s3;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.request.ContentStream;
import io.chronik.objectstore.request.StoreRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/// Sends the SDK's requests with `HttpURLConnection`, in the calling thread. Unlike the SDK's own client for it, this
/// one writes in large pieces, can abort a stalled upload, and detects truncated documents and errors inside a 200.
final class HttpTransport implements SdkHttpClient {
    /// The request on whose behalf the SDK is called.
    static final ScopedValue<StoreRequest> REQUEST = ScopedValue.newInstance();
    /// The body of a PUT.
    static final ScopedValue<Content> CONTENT = ScopedValue.newInstance();

    private static final int MAX_DOCUMENT_BYTES = 8 << 20;
    private static final int MAX_CONNECT_MS = 5_000;
    private static final Pattern ERROR = Pattern.compile("\\s*+(?:<\\?xml[^>]*+>)?\\s*+<Error[\\s>]");

    static {
        // The JDK keeps only five idle connections to a server, and has no other way to change that.
        System.getProperties().putIfAbsent("http.maxConnections", String.valueOf(S3Store.MAX_CONNECTIONS));
    }

    private final int timeoutMs;
    private final SSLSocketFactory tls;

    HttpTransport(Duration timeout, SSLSocketFactory tls) {
        this.timeoutMs = (int) Math.min(timeout.toMillis(), Integer.MAX_VALUE);
        this.tls = tls;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest http) {
        StoreRequest request = REQUEST.get();
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                return execute(http.httpRequest(), request);
            }

            @Override
            public void abort() {
                // The SDK's timers are off. The request aborts itself.
            }
        };
    }

    @Override
    public void close() {
        // Idle connections are the JDK's, which closes them within seconds.
    }

    private HttpExecuteResponse execute(SdkHttpRequest http, StoreRequest request) throws IOException {
        HttpURLConnection connection = prepare(http);
        request.abortWith(connection::disconnect);
        request.checkWanted();
        try {
            if (http.method() == SdkHttpMethod.PUT) send(CONTENT.get(), connection, request);
            return receive(connection, request);
        } catch (IOException | RuntimeException e) {
            connection.disconnect();
            throw e;
        }
    }

    private HttpURLConnection prepare(SdkHttpRequest http) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) http.getUri().toURL().openConnection();
        if (connection instanceof HttpsURLConnection https) https.setSSLSocketFactory(tls);
        connection.setConnectTimeout(Math.min(timeoutMs, MAX_CONNECT_MS));
        connection.setReadTimeout(timeoutMs);
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setRequestMethod(http.method().name());
        connection.setRequestProperty("Accept", "*/*");
        http.forEachHeader((name, values) -> {
            // It costs a round trip, and the JDK drops the body of a rejection.
            if (!name.equalsIgnoreCase("Expect")) connection.setRequestProperty(name, String.join(",", values));
        });
        return connection;
    }

    /// The output is closed only after success. After a failure the store must see a broken connection.
    private static void send(Content content, HttpURLConnection connection, StoreRequest request) throws IOException {
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(content.sizeBytes());
        connection.connect();
        try (InputStream in = new ContentStream(content, request)) {
            OutputStream out = connection.getOutputStream();
            in.transferTo(out);
            out.close();
        }
    }

    private static HttpExecuteResponse receive(HttpURLConnection connection, StoreRequest request) throws IOException {
        int status = connection.getResponseCode();
        if (status < 0) throw new ProtocolException("the response is not HTTP");
        InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream();
        if (body == null) body = InputStream.nullInputStream();
        SdkHttpResponse.Builder response = SdkHttpResponse.builder();
        connection.getHeaderFields().forEach((name, values) -> {
            if (name != null) response.putHeader(name, values);
        });
        boolean isObject = status / 100 == 2
                && connection.getRequestMethod().equals("GET")
                && connection.getURL().getQuery() == null
                && (connection.getHeaderField("ETag") != null || status == HttpURLConnection.HTTP_PARTIAL);
        if (!isObject) {
            byte[] document = document(body, connection.getContentLengthLong(), request);
            String start = new String(document, 0, Math.min(document.length, 4096), StandardCharsets.ISO_8859_1);
            if (status / 100 == 2 && ERROR.matcher(start).lookingAt()) status = HttpURLConnection.HTTP_INTERNAL_ERROR;
            body = new ByteArrayInputStream(document);
        }
        return HttpExecuteResponse.builder()
                .response(response.statusCode(status).build())
                .responseBody(AbortableInputStream.create(body, connection::disconnect))
                .build();
    }

    /// @param sizeBytes negative if unknown
    private static byte[] document(InputStream body, long sizeBytes, StoreRequest request) throws IOException {
        try (body) {
            ByteArrayOutputStream document = new ByteArrayOutputStream();
            byte[] buffer = new byte[8192];
            for (int count; (count = body.read(buffer)) >= 0; ) {
                document.write(buffer, 0, count);
                request.onTransferred(count);
                if (document.size() > MAX_DOCUMENT_BYTES) throw new ProtocolException("the response is too long");
            }
            if (document.size() > 0 && document.size() < sizeBytes) {
                throw new EOFException("the data ended after " + document.size() + " of " + sizeBytes + " bytes");
            }
            return document.toByteArray();
        }
    }
}
