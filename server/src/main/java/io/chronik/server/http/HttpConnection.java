package io.chronik.server.http;

import io.chronik.server.http.AdminHttp.Content;
import io.chronik.server.http.HttpPort.Limits;
import io.chronik.server.http.HttpPort.Pages;
import io.chronik.server.net.Encryption;
import io.chronik.server.net.Encryption.Mode;
import io.chronik.server.net.TlsRefusals;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.FullHttpMessage;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The requests of one client, on its event loop: one at a time, so that answers come in their order. Answers
/// are made and sent by a virtual thread each, because pages may block.
final class HttpConnection extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);
    private static final int MAX_LINE_BYTES = 8 * 1024;
    private static final int MAX_HEADERS_BYTES = 16 * 1024;
    private static final int MAX_CHUNK_BYTES = 8 * 1024;
    /// Of any request. A POST that says its length may have more, up to the second, on few connections at once.
    private static final int SMALL_BODY_BYTES = 64 * 1024;

    private static final int MAX_BODY_BYTES = 4 << 20;
    /// For who has not said what it speaks.
    private static final HttpRequest NONE = new DefaultHttpRequest(HttpVersion.HTTP_1_0, HttpMethod.GET, "/");

    private final SocketChannel channel;
    private final Limits limits;
    private final Encryption encryption;
    private final TlsRefusals refusals;
    private final Pages pages;
    private final Executor threads;
    private final Semaphore largeBodies;
    private boolean hasLargeBody;

    private @Nullable Future<?> end;
    /// Nothing of the next request is there.
    private boolean isIdle;
    private boolean isAnswering;
    /// The last answer was given.
    private boolean isLeaving;
    /// The client says no more.
    private boolean isInputOver;

    HttpConnection(
            SocketChannel channel,
            Limits limits,
            Encryption encryption,
            TlsRefusals refusals,
            Pages pages,
            Executor threads,
            Semaphore largeBodies) {
        this.largeBodies = largeBodies;
        this.channel = channel;
        this.limits = limits;
        this.encryption = encryption;
        this.refusals = refusals;
        this.pages = pages;
        this.threads = threads;
    }

    void begin() {
        within(limits.requestMs());
        channel.closeFuture().addListener(_ -> {
            cancelEnd();
            endLargeBody();
        });
        channel.pipeline()
                .addLast(new Bytes())
                .addLast(new HttpServerCodec(MAX_LINE_BYTES, MAX_HEADERS_BYTES, MAX_CHUNK_BYTES))
                .addLast(new FlowControlHandler()) // Holds back what follows a request until that is answered.
                .addLast(new Bodies())
                .addLast(this);
    }

    /// Whatever is under way then ends, also when the client does not read.
    private void within(long ms) {
        cancelEnd();
        end = channel.eventLoop().schedule(this::close, ms, TimeUnit.MILLISECONDS);
    }

    private void close() {
        var _ = channel.close();
    }

    private void cancelEnd() {
        if (end != null) end.cancel(false);
    }

    /// What arrives, before it is taken for HTTP.
    private final class Bytes extends ChannelInboundHandlerAdapter {
        private boolean isFirst = true;

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            if (isIdle) {
                isIdle = false;
                within(limits.requestMs());
            }
            boolean wasFirst = isFirst;
            isFirst = false;
            if (isLeaving) bytes.release();
            else if (wasFirst && isPlainInVain()) {
                bytes.release();
                refusePlain(NONE);
            } else if (wasFirst && isNoText(bytes.getByte(bytes.readerIndex()))) {
                bytes.release();
                refuse(NONE, 400, "this port speaks HTTP");
            } else context.fireChannelRead(bytes);
        }

        /// Among others a TLS hello, where there is no TLS.
        private static boolean isNoText(byte first) {
            return first < ' ' && first != '\r' && first != '\n';
        }
    }

    /// Puts the pieces of a request together.
    private final class Bodies extends HttpObjectAggregator {
        Bodies() {
            super(MAX_BODY_BYTES, true);
        }

        @Override
        protected boolean isContentLengthInvalid(HttpMessage start, int most) {
            if (!super.isContentLengthInvalid(start, SMALL_BODY_BYTES)) return false;
            boolean may = ((HttpRequest) start).method().equals(HttpMethod.POST)
                    && !super.isContentLengthInvalid(start, most);
            hasLargeBody = hasLargeBody || (may && largeBodies.tryAcquire());
            return !hasLargeBody;
        }

        /// Who waits to be told to go on is not asked the question above.
        @Override
        protected Object newContinueResponse(HttpMessage start, int most, ChannelPipeline pipeline) {
            return super.newContinueResponse(start, isContentLengthInvalid(start, most) ? 0 : most, pipeline);
        }

        @Override
        protected void aggregate(FullHttpMessage whole, HttpContent piece) throws Exception {
            super.aggregate(whole, piece);
            if (whole.content().readableBytes() > SMALL_BODY_BYTES && !hasLargeBody && !isLeaving) {
                isLeaving = true;
                handleOversizedMessage(ctx(), whole);
            }
        }

        @Override
        protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) {
            refuse((HttpRequest) oversized, 413, "the body is too large");
        }
    }

    private void endLargeBody() {
        if (hasLargeBody) largeBodies.release();
        hasLargeBody = false;
    }

    private boolean isEncrypted() {
        return channel.pipeline().get(SslHandler.class) != null;
    }

    private boolean isPlainInVain() {
        return encryption.mode() == Mode.REQUIRED && !isEncrypted();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        isIdle = false;
        if (isLeaving) return;
        HttpVersion version = request.protocolVersion();
        if (isPlainInVain()) refusePlain(request);
        else if (request.decoderResult().isFailure()) refuse(request, 400, "this is no HTTP request");
        else if (!version.equals(HttpVersion.HTTP_1_1) && !version.equals(HttpVersion.HTTP_1_0))
            refuse(request, 400, "only HTTP/1.1 and HTTP/1.0 are spoken here");
        else {
            URI target;
            try {
                target = new URI(request.uri());
            } catch (URISyntaxException wrong) {
                refuse(request, 400, "bad address in the request line");
                return;
            }
            Request asked = new Request(
                    request.method().name(),
                    target,
                    request.headers(),
                    ByteBuffer.wrap(ByteBufUtil.getBytes(request.content())),
                    channel.remoteAddress().getAddress(),
                    isEncrypted());
            boolean isLast = version.equals(HttpVersion.HTTP_1_0) || !HttpUtil.isKeepAlive(request);
            answer(request, () -> pages.answer(asked), isLast);
        }
    }

    private void refusePlain(HttpRequest request) {
        refusals.add(
                channel.remoteAddress().getAddress(),
                "the client speaks HTTP without TLS, and this port takes nothing else");
        refuse(request, 400, "this port takes https only");
    }

    private void refuse(HttpRequest request, int status, String reason) {
        answer(request, () -> Content.text(status, reason + "\n"), true);
    }

    private void answer(HttpRequest request, Supplier<Content> content, boolean isLast) {
        isAnswering = true;
        channel.config().setAutoRead(false);
        within(limits.answerMs());
        try {
            threads.execute(() -> send(request, content, isLast));
        } catch (RejectedExecutionException closing) {
            close();
        }
    }

    /// On a thread of its own.
    private void send(HttpRequest request, Supplier<Content> content, boolean isLast) {
        Runnable then = this::close;
        try {
            Content page = content.get();
            try {
                Reply.send(page, request, isLast, Instant.now(), channel);
            } finally {
                page.body().release();
            }
            then = isLast ? this::leave : this::takeNext;
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("HTTP client went away");
        } catch (RuntimeException e) {
            LOG.atError().setCause(e).log("HTTP request failed");
        } finally {
            channel.eventLoop().execute(then);
        }
    }

    private void takeNext() {
        endLargeBody();
        isAnswering = false;
        isIdle = true;
        within(limits.idleMs());
        channel.config().setAutoRead(true); // It may be there already, and is then being answered.
        if (isInputOver && !isAnswering) close();
    }

    /// A connection that is closed while the client still sends takes the answer with it: the client closes
    /// first.
    private void leave() {
        isAnswering = false;
        isLeaving = true;
        if (isInputOver) {
            close();
            return;
        }
        within(limits.requestMs());
        channel.config().setAutoRead(true);
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        ChannelFuture said = tls == null ? channel.newSucceededFuture() : tls.closeOutbound();
        said.addListener(_ -> {
            var _ = channel.shutdownOutput();
        });
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof ChannelInputShutdownEvent)) return;
        isInputOver = true;
        if (!isAnswering) close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // Unchecked: epoll, when reading goes on after the client has closed.
        if (cause instanceof IOException || cause instanceof UncheckedIOException || cause instanceof CodecException)
            LOG.atDebug().setCause(cause).log("HTTP client went away");
        else LOG.atError().setCause(cause).log("HTTP connection failed");
        close();
    }
}
