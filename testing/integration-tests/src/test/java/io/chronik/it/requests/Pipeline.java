package io.chronik.it.requests;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/// One connection, with one client's state. It sends several requests before it reads their responses, which must
/// all arrive, in order, and be parseable. Blocking; used by one thread.
final class Pipeline implements AutoCloseable {
    private static final int ANSWER_TIMEOUT_MS = 30_000;

    /// What the buffers of both ends hold while neither reads.
    private static final int MAX_OUTSTANDING_BYTES = 48 << 10;

    private static final int REMEMBERED = 100;

    private final int port;
    private final ApiMix mix;
    private final RequestWriter writer;
    private final LearnedIds lessons;
    private final ArrayDeque<Request> outstanding = new ArrayDeque<>();
    private final ArrayDeque<Request> history = new ArrayDeque<>();
    private @Nullable Line line;
    private int correlationId;

    /// @param silenced an error of a Produce without an answer is told by closing the connection
    private record Line(Socket socket, DataInputStream in, DataOutputStream out, boolean silenced)
            implements AutoCloseable {
        void write(Request request) throws IOException {
            out.writeInt(request.frame().length);
            out.write(request.frame());
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }

        Line silence() {
            return new Line(socket, in, out, true);
        }
    }

    /// A request that got no answer, or one that can't be read.
    static final class Unanswered extends RuntimeException {
        private static final long serialVersionUID = 1;

        final transient Request request;

        Unanswered(Request request, Exception cause) {
            super(cause.toString(), cause);
            this.request = request;
        }
    }

    Pipeline(int port, ApiMix mix, Cluster cluster, Conversation conversation) {
        this.port = port;
        this.mix = mix;
        this.writer = new RequestWriter(cluster, conversation);
        this.lessons = new LearnedIds(cluster, conversation);
    }

    /// Sends the requests of these seeds and reads all answers.
    void send(long... seeds) {
        int bytes = 0;
        for (long seed : seeds) {
            Request request = mix.next(seed, writer, correlationId++);
            bytes += request.frame().length;
            if (bytes > MAX_OUTSTANDING_BYTES) {
                receive();
                bytes = request.frame().length;
            }
            send(request);
            if (!request.answered()) {
                receive();
            }
        }
        receive();
    }

    private void send(Request request) {
        remember(request);
        try {
            Line open = line();
            open.write(request);
            if (request.answered()) {
                outstanding.add(request);
            } else {
                line = open.silence();
            }
        } catch (IOException e) {
            outstanding.add(request);
            failed(e);
        }
    }

    private void remember(Request request) {
        history.add(request);
        if (history.size() > REMEMBERED) {
            history.remove();
        }
    }

    private void receive() {
        try {
            line().out.flush();
            while (!outstanding.isEmpty()) {
                ByteBuffer answer = read(line().in);
                lessons.learn(parse(outstanding.element(), answer));
                outstanding.remove();
            }
        } catch (IOException e) {
            failed(e);
        }
    }

    private static ByteBuffer read(DataInputStream in) throws IOException {
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return ByteBuffer.wrap(frame);
    }

    private ApiMessage parse(Request request, ByteBuffer answer) {
        try {
            return request.parse(answer);
        } catch (RuntimeException e) {
            reset();
            throw new Unanswered(request, e);
        }
    }

    private void failed(IOException cause) {
        List<Request> unanswered = List.copyOf(outstanding);
        boolean expected = line != null && line.silenced;
        reset();
        if (!expected && !unanswered.isEmpty()) {
            throw new Unanswered(culprit(unanswered, cause), cause);
        }
    }

    /// A connection that closes takes earlier answers with it: the culprit is the one that closes it alone too.
    private Request culprit(List<Request> unanswered, IOException cause) {
        if (!(cause instanceof SocketTimeoutException)) {
            for (Request request : unanswered) {
                try (Line alone = connect()) {
                    alone.write(request);
                    alone.out.flush();
                    read(alone.in);
                } catch (IOException closed) {
                    return request;
                }
            }
        }
        return unanswered.get(0);
    }

    private void reset() {
        outstanding.clear();
        close();
        line = null;
    }

    private Line line() throws IOException {
        if (line == null) {
            line = connect();
        }
        return line;
    }

    private Line connect() throws IOException {
        Socket socket = new Socket();
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(ANSWER_TIMEOUT_MS);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), ANSWER_TIMEOUT_MS);
        return new Line(
                socket,
                new DataInputStream(new BufferedInputStream(socket.getInputStream(), 64 << 10)),
                new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), 64 << 10)),
                false);
    }

    /// The last requests, the newest at the end.
    List<Request> history() {
        return List.copyOf(history);
    }

    @Override
    public void close() {
        try {
            if (line != null) {
                line.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
