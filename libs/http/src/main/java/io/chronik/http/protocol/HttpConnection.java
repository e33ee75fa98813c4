package io.chronik.http.protocol;

import io.chronik.http.protocol.HttpPort.Limits;
import io.chronik.http.protocol.HttpPort.Shared;
import io.chronik.net.tls.Encryption.Mode;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Receives the requests of one client on its event loop, one at a time, so that the responses stay in order. A
/// virtual thread builds and sends each response, because handlers may block.
///
///     IDLE -> RECEIVING -> RESPONDING -> IDLE, or CLOSING after the last response
final class HttpConnection extends ChannelInboundHandlerAdapter implements InputGate.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /// Stands for a request whose first line has not been read.
    private static final HttpRequest NONE = new DefaultHttpRequest(HttpVersion.HTTP_1_0, HttpMethod.GET, "/");

    private enum State {
        IDLE,
        RECEIVING,
        RESPONDING,
        CLOSING
    }

    private final SocketChannel channel;
    private final Shared port;
    private final Limits limits;
    private final InputGate gate = new InputGate(this);
    private final RequestBody body;

    /// What the decoder has produced from the rest of a slice while a request is answered.
    private final ArrayDeque<Object> decoded = new ArrayDeque<>();

    private State state = State.IDLE;
    private boolean isFirstByte = true;
    private HttpRequest request = NONE;
    private @Nullable RequestHead head;
    private @Nullable Future<?> timer;
    private volatile long lastSentNs;

    HttpConnection(SocketChannel channel, Shared port) {
        this.channel = channel;
        this.port = port;
        this.limits = port.limits();
        this.body = new RequestBody(port.bodies(), channel.remoteAddress().getAddress());
    }

    void begin() {
        port.connections().onOpened(channel);
        after(limits.requestMs(), this::onRequestTimeout);
        channel.pipeline().addLast(gate, new RequestDecoder(), new HttpResponseEncoder(), this);
    }

    @Override
    public boolean onBytes(byte first) {
        if (state == State.CLOSING) return false;
        if (state == State.IDLE && !isFirstByte) after(limits.requestMs(), this::onRequestTimeout);
        state = State.RECEIVING;
        if (!isFirstByte) return true;
        isFirstByte = false;
        // For example, a TLS ClientHello on a port without TLS.
        boolean isBinary = first < ' ' && first != '\r' && first != '\n';
        if (lacksTls()) reject(plaintextRejection());
        else if (isBinary) reject(new HttpError(400, "this port expects plain HTTP"));
        return state == State.RECEIVING;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        decoded.add(message);
        receive();
    }

    private void receive() {
        while (state != State.RESPONDING && !decoded.isEmpty()) {
            Object message = decoded.remove();
            try {
                if (state == State.CLOSING) continue;
                if (message instanceof HttpRequest start) onHead(start);
                if (message instanceof HttpContent piece) onContent(piece);
            } catch (HttpError rejection) {
                reject(rejection);
            } finally {
                ReferenceCountUtil.release(message);
            }
        }
    }

    private void onHead(HttpRequest start) {
        if (state == State.IDLE) after(limits.requestMs(), this::onRequestTimeout);
        state = State.RECEIVING;
        request = start;
        if (lacksTls()) throw plaintextRejection();
        RequestHead checked = RequestHead.of(start);
        if (checked.needsTls() && !isEncrypted())
            throw new HttpError(421, "an https URI cannot be requested over a connection without TLS");
        RequestKind kind = isPlainRead(start) ? port.handler().kindOf(checked.path()) : RequestKind.OTHER;
        port.connections().admit(channel, channel.remoteAddress().getAddress(), kind);
        body.reserve(HttpUtil.getContentLength(start, 0L));
        head = checked;
        if (checked.expectsContinue()) {
            var _ = channel.writeAndFlush(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    /// A request with a body could occupy a reserved connection while it arrives.
    private static boolean isPlainRead(HttpRequest start) {
        return (start.method().equals(HttpMethod.GET) || start.method().equals(HttpMethod.HEAD))
                && HttpUtil.getContentLength(start, 0L) == 0
                && !HttpUtil.isTransferEncodingChunked(start);
    }

    private void onContent(HttpContent piece) {
        if (piece.decoderResult().isFailure())
            throw RequestDecoder.rejection(piece.decoderResult().cause(), true);
        body.append(piece.content());
        if (!(piece instanceof LastHttpContent) || head == null) return;
        Request whole = new Request(
                request.method().name(),
                head.path(),
                head.query(),
                request.headers(),
                body.content(),
                new Request.Client(channel.remoteAddress().getAddress(), isEncrypted(), head.host(), false),
                this::isClientWaiting);
        boolean isLast = request.protocolVersion().equals(HttpVersion.HTTP_1_0)
                || !HttpUtil.isKeepAlive(request)
                || port.connections().isCrowded();
        respond(() -> port.handler().respond(whole), isLast);
    }

    private boolean isClientWaiting() {
        lastSentNs = System.nanoTime();
        if (!channel.isActive() || gate.isInputOver()) return false;
        try {
            channel.eventLoop().execute(gate::readAhead);
            return true;
        } catch (RejectedExecutionException closing) {
            return false;
        }
    }

    private boolean isEncrypted() {
        return channel.pipeline().get(SslHandler.class) != null;
    }

    private boolean lacksTls() {
        return port.encryption().mode() == Mode.REQUIRED && !isEncrypted();
    }

    private HttpError plaintextRejection() {
        port.rejections()
                .add(channel.remoteAddress().getAddress(), "the client sent plain HTTP, but this port requires TLS");
        return new HttpError(400, "this port accepts https only");
    }

    private void onRequestTimeout() {
        if (state != State.RECEIVING) close();
        else reject(new HttpError(408, "the request did not arrive within the limit of " + limits.requestMs() + " ms"));
    }

    @Override
    public void onEndOfInput() {
        if (head != null && state == State.RECEIVING)
            reject(new HttpError(400, "the connection was closed before the end of the request body"));
        else close();
    }

    /// The connection ends with the response, because the start of the next request is unknown.
    private void reject(HttpError rejection) {
        String target = request.uri();
        body.clear();
        respond(() -> port.handler().reject(rejection, target), true);
    }

    private void respond(Supplier<Response> responder, boolean isLast) {
        HttpRequest current = request;
        state = State.RESPONDING;
        request = NONE;
        head = null;
        gate.pause();
        lastSentNs = System.nanoTime();
        watchResponse(current);
        try {
            port.threads().execute(() -> send(current, responder, isLast));
        } catch (RejectedExecutionException closing) {
            close();
        }
    }

    /// A response may take as long as its client keeps reading.
    private void watchResponse(HttpRequest current) {
        long leftMs = limits.stallMs() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastSentNs);
        if (leftMs > 0) after(leftMs, () -> watchResponse(current));
        else abort(current);
    }

    /// Runs on a virtual thread.
    private void send(HttpRequest current, Supplier<Response> responder, boolean isLast) {
        Runnable then = () -> abort(current);
        try {
            Response response = responder.get();
            try {
                BodyStream stream = new BodyStream(channel, () -> lastSentNs = System.nanoTime());
                ResponseWriter.send(response, current, isLast, Instant.now(), stream);
            } finally {
                response.body().release();
            }
            then = isLast ? this::closeOutput : this::takeNext;
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("HTTP client disconnected");
        } catch (RuntimeException | Error e) {
            LOG.atError().setCause(e).log("HTTP request failed");
        } finally {
            channel.eventLoop().execute(then);
        }
    }

    private void takeNext() {
        if (state == State.CLOSING) return;
        body.clear();
        port.connections().onResponded(channel);
        state = State.IDLE;
        after(limits.idleMs(), this::close);
        receive();
        if (state != State.RESPONDING) gate.resume();
    }

    /// Closing while the client still sends could destroy the response, so the client closes first (RFC 9112, 9.6).
    private void closeOutput() {
        if (state == State.CLOSING) return;
        body.clear();
        port.connections().onFinished(channel);
        state = State.CLOSING;
        after(limits.requestMs(), this::close);
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        ChannelFuture sent = tls == null ? channel.newSucceededFuture() : tls.closeOutbound();
        sent.addListener(_ -> {
            var _ = channel.shutdownOutput();
        });
        receive();
        gate.resume();
    }

    /// Without chunks, only a reset tells the client, often a proxy, that the body is incomplete.
    private void abort(HttpRequest current) {
        if (channel.isOpen() && current.protocolVersion().equals(HttpVersion.HTTP_1_0))
            channel.config().setSoLinger(0);
        close();
    }

    private void close() {
        var _ = channel.close();
    }

    private void after(long delayMs, Runnable action) {
        if (timer != null) timer.cancel(false);
        timer = channel.eventLoop().schedule(action, delayMs, TimeUnit.MILLISECONDS);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        state = State.CLOSING;
        receive();
        body.clear();
        if (timer != null) timer.cancel(false);
        port.connections().onClosed(channel);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // Epoll throws the unchecked kind when it reads after the client has closed the connection.
        if (cause instanceof IOException || cause instanceof UncheckedIOException || cause instanceof CodecException)
            LOG.atDebug().setCause(cause).log("HTTP client disconnected");
        else LOG.atError().setCause(cause).log("HTTP connection failed");
        close();
    }
}
