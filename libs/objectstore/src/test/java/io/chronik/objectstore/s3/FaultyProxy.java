package io.chronik.objectstore.s3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLContext;

/// An HTTP server on loopback that forwards each request to an S3 server, or fails it as the test says.
public final class FaultyProxy implements AutoCloseable {
    /// @param headers by lowercase name
    public record Call(String method, String target, Map<String, String> headers) {}

    public sealed interface Action {}

    /// Forwards the request after `latency`, and ends the connection after `limitBytes` of the response.
    public record Forward(Duration latency, long limitBytes) implements Action {}

    /// Responds without asking the server. A `Content-Length` above the body's size truncates the response.
    public record Respond(int status, Map<String, String> headers, String body) implements Action {}

    /// Reads no further and never responds.
    public record Silence() implements Action {}

    /// Announces a megabyte of an object, and sends a byte of it every 20 ms.
    public record Trickle() implements Action {}

    public static final Action FORWARD = latency(Duration.ZERO);
    public static final Action SILENCE = new Silence();
    public static final Action SLOW_DOWN = error(503, "SlowDown");
    public static final Action EXPIRED_TOKEN = error(400, "ExpiredToken");
    public static final Action ERROR_IN_200 = error(200, "InternalError");

    private final ServerSocket listener;
    private final String scheme;
    private final int serverPort;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
    private final AtomicInteger connections = new AtomicInteger();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Function<Call, Action> actions = _ -> FORWARD;

    private FaultyProxy(ServerSocketFactory factory, String scheme, int serverPort) {
        try {
            this.listener = factory.createServerSocket(0, 512, InetAddress.ofLiteral("127.0.0.1"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.scheme = scheme;
        this.serverPort = serverPort;
        Thread.startVirtualThread(this::accept);
    }

    public static FaultyProxy before(URI server) {
        return new FaultyProxy(ServerSocketFactory.getDefault(), "http", server.getPort());
    }

    /// Has nothing to forward to, and is silent until it is told otherwise.
    public static FaultyProxy alone() {
        FaultyProxy proxy = new FaultyProxy(ServerSocketFactory.getDefault(), "http", -1);
        proxy.always(SILENCE);
        return proxy;
    }

    static FaultyProxy withTls(SSLContext context) {
        return new FaultyProxy(context.getServerSocketFactory(), "https", -1);
    }

    public static Action latency(Duration latency) {
        return new Forward(latency, Long.MAX_VALUE);
    }

    public static Action truncateAfter(long bytes) {
        return new Forward(Duration.ZERO, bytes);
    }

    public static Respond error(int status, String code) {
        return new Respond(
                status,
                Map.of("Content-Type", "application/xml"),
                "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<Error><Code>" + code
                        + "</Code><Message>Injected.</Message></Error>");
    }

    public URI endpoint() {
        return URI.create(scheme + "://127.0.0.1:" + listener.getLocalPort());
    }

    public void always(Action action) {
        decide(_ -> action);
    }

    /// `actions` is called on the thread of each connection.
    public void decide(Function<Call, Action> actions) {
        this.actions = actions;
    }

    public List<Call> calls() {
        return List.copyOf(calls);
    }

    /// How many have been accepted. Only a [Respond] keeps its connection open.
    public int connections() {
        return connections.get();
    }

    @Override
    public void close() throws IOException {
        closed.countDown();
        listener.close();
        for (Socket socket : sockets) socket.close();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = listener.accept();
                connections.incrementAndGet();
                sockets.add(socket);
                Thread.startVirtualThread(() -> serve(socket));
            }
        } catch (IOException _) {
            // Closed.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            socket.setTcpNoDelay(true);
            InputStream in = new BufferedInputStream(socket.getInputStream());
            boolean open = true;
            while (open) open = serveOne(in, socket.getOutputStream());
        } catch (IOException | InterruptedException _) {
            // The client sees a connection that has ended.
        } finally {
            sockets.remove(socket);
        }
    }

    private boolean serveOne(InputStream in, OutputStream out) throws IOException, InterruptedException {
        String requestLine = line(in);
        Map<String, String> headers = new LinkedHashMap<>();
        for (String line; !(line = line(in)).isEmpty(); ) {
            int colon = line.indexOf(':');
            headers.put(
                    line.substring(0, colon).toLowerCase(Locale.ROOT),
                    line.substring(colon + 1).strip());
        }
        String[] words = requestLine.split(" ", 3);
        Call call = new Call(words[0], words[1], headers);
        calls.add(call);
        long bodyBytes = Long.parseLong(headers.getOrDefault("content-length", "0"));
        switch (actions.apply(call)) {
            case Forward(Duration latency, long limitBytes) -> {
                if (closed.await(latency.toMillis(), TimeUnit.MILLISECONDS)) return false;
                try (Socket server = new Socket(listener.getInetAddress(), serverPort)) {
                    server.setTcpNoDelay(true);
                    Map<String, String> forwarded = new LinkedHashMap<>(headers);
                    forwarded.put("connection", "close");
                    server.getOutputStream().write(head(requestLine, forwarded).getBytes(ISO_8859_1));
                    if (copy(in, server.getOutputStream(), bodyBytes)) copy(server.getInputStream(), out, limitBytes);
                }
            }
            case Respond(int status, Map<String, String> given, String body) -> {
                in.skipNBytes(bodyBytes);
                Map<String, String> all = new LinkedHashMap<>(given);
                all.putIfAbsent("Content-Length", String.valueOf(body.length()));
                out.write((head("HTTP/1.1 " + status + " Injected", all) + body).getBytes(ISO_8859_1));
                return !given.containsKey("Content-Length");
            }
            case Silence() -> closed.await();
            case Trickle() -> {
                out.write(head("HTTP/1.1 200 OK", Map.of("Content-Length", "1000000", "ETag", "\"1\""))
                        .getBytes(ISO_8859_1));
                while (!closed.await(20, TimeUnit.MILLISECONDS)) out.write('x');
            }
        }
        return false;
    }

    private static String head(String firstLine, Map<String, String> headers) {
        StringBuilder head = new StringBuilder(firstLine).append("\r\n");
        headers.forEach(
                (name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
        return head.append("\r\n").toString();
    }

    /// False if `in` ends first.
    private static boolean copy(InputStream in, OutputStream out, long bytes) throws IOException {
        byte[] buffer = new byte[64 * 1024];
        for (long left = bytes; left > 0; ) {
            int count = in.read(buffer, 0, (int) Math.min(buffer.length, left));
            if (count < 0) return false;
            out.write(buffer, 0, count);
            left -= count;
        }
        return true;
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next; (next = in.read()) != '\n'; line.append((char) next)) {
            if (next < ' ' && next != '\r') throw new EOFException();
        }
        return line.toString().strip();
    }
}
