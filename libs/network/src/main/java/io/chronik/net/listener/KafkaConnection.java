package io.chronik.net.listener;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.chronik.base.Wakeups;
import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.net.ClientConnection;
import io.chronik.net.ConnectionAuthenticator;
import io.chronik.net.ConnectionControl;
import io.chronik.net.NetworkSettings;
import io.chronik.net.RequestHandler;
import io.chronik.net.frame.BadFrame;
import io.chronik.net.frame.FrameReader;
import io.chronik.net.frame.FrameReader.Frame;
import io.chronik.net.frame.LowWaterMark;
import io.chronik.net.frame.MemoryBudget;
import io.chronik.net.listener.RequestParser.BadRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannelConfig;
import io.netty.handler.codec.DecoderException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/// One client connection. It reads frames, passes requests to the handler, and sends the responses in request
/// order. Everything runs on its event loop, except what [ClientConnection] and [ClientRequest] offer to other
/// threads.
///
/// Reading pauses while too many responses are unsent, the peer does not read its responses, the request memory is
/// exhausted, a request waits for [its turn][RequestOrder], or one is being parsed or handled off the loop. Whatever
/// ends a pause calls [#resume].
final class KafkaConnection extends ChannelInboundHandlerAdapter implements ConnectionControl {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaConnection.class);
    private static final RateLimitedLogger REJECTED = new RateLimitedLogger(LOG, Level.WARN);
    private static final RateLimitedLogger FAILED = new RateLimitedLogger(LOG, Level.ERROR);

    /// Larger frames are parsed off the event loop, except those of Produce and Fetch.
    private static final int LARGE_FRAME_BYTES = 64 * 1024;

    /// The connection's lifecycle. It only moves forward.
    private enum Stage {
        /// Reads requests, unless it is paused.
        SERVING,
        /// Reads no more requests, responds to those in flight, then closes.
        DRAINING,
        /// Discards the responses that still complete.
        CLOSED
    }

    private final ConnectedClient client;
    private final Channel channel;
    private final RequestHandler handler;
    private final NetworkSettings settings;
    private final EventLoopConnections loop;
    private final BooleanSupplier closedExternally;
    private final FrameReader frames;
    private MemoryBudget.Turn memoryTurn;
    private final ResponseQueue replies;
    private final RequestOrder order;
    private final ThrottlePause pause;
    private final LowWaterMark lowWaterMark;
    private final Executor requestThreads;
    final AuthenticationTimeout authenticationTimeout;

    private Stage stage = Stage.SERVING;
    /// The connection failed while this node had no intention of closing it.
    private boolean lostPeer;
    /// The peer sends no more, but had sent requests that were still waiting for their turn.
    private boolean inputEnded;
    private volatile boolean held;
    private @Nullable Consumer<byte[]> tokens;
    /// True inside [#takeFrames], which can be re-entered.
    private boolean takingFrames;
    /// Tasks on the request threads that must end before the next frame is taken.
    private int tasksOffLoop;
    /// When the incomplete frame began, or 0 if there is none.
    private long frameStartNs;
    private long lastActiveNs = System.nanoTime();

    KafkaConnection(
            ConnectedClient client,
            Channel channel,
            ConnectionAuthenticator authenticator,
            RequestHandler handler,
            NetworkResources shared,
            EventLoopConnections loop,
            boolean mustSpeakTls) {
        this.client = client;
        this.channel = channel;
        this.settings = shared.settings();
        this.loop = loop;
        this.closedExternally = shared.closedExternally();
        this.frames = new FrameReader(settings, shared.budget(), channel.alloc());
        this.memoryTurn = shared.budget().newTurn(loop.loop(), this::resume);
        this.replies = new ResponseQueue(channel, shared.metrics(), this::onSent, this::close);
        this.pause = new ThrottlePause(channel.eventLoop(), this::resume);
        this.lowWaterMark = new LowWaterMark(channel);
        this.requestThreads = shared.offLoop();
        this.authenticationTimeout = new AuthenticationTimeout(this, shared);
        this.handler = authenticator.wrap(this, handler);
        this.order = new RequestOrder(frames, replies, this.handler, client::announceLeaving);
        if (mustSpeakTls || !this.handler.isAuthenticated()) authenticationTimeout.begin(mustSpeakTls);
    }

    ByteBufAllocator allocator() {
        return channel.alloc();
    }

    FrameReader frames() {
        return frames;
    }

    @Override
    public ClientConnection client() {
        return client;
    }

    @Override
    public void identify(KafkaPrincipal principal) {
        client.identify(principal);
        authenticationTimeout.onPrincipal(principal, handler.isAuthenticated());
    }

    /// Thread-safe.
    boolean isHeld() {
        return held;
    }

    /// See [FrameReader#takeMemoryFrom].
    void takeMemoryFrom(MemoryBudget budget, boolean wholeFramesPass) {
        frames.takeMemoryFrom(budget, wholeFramesPass);
        memoryTurn = budget.newTurn(loop.loop(), this::resume);
    }

    /// Everything from now on, in both directions, passes through TLS.
    void onEncrypted() {
        client.onEncrypted();
        authenticationTimeout.begin(true);
        frames.behindTls();
        replies.sendCopies();
    }

    @Override
    public void limitFrames(int maxBytes) {
        frames.limit(Math.min(maxBytes, settings.maxRequestBytes()));
    }

    @Override
    public void hold(boolean wanted) {
        held = wanted;
        if (!wanted) resume();
    }

    @Override
    public void pause(long ms) {
        pause.begin(ms);
    }

    @Override
    public void takeTokens(@Nullable Consumer<byte[]> taker) {
        tokens = taker;
    }

    @Override
    public void sendToken(byte[] token) {
        channel.writeAndFlush(channel.alloc()
                        .buffer(4 + token.length)
                        .writeInt(token.length)
                        .writeBytes(token))
                .addListener((ChannelFuture sent) -> {
                    if (!sent.isSuccess()) close();
                });
    }

    @Override
    public ClientConnection.CloseEvent after(long delayMs, Runnable event) {
        var timer = channel.eventLoop()
                .schedule(
                        () -> {
                            if (stage != Stage.CLOSED) event.run();
                        },
                        delayMs,
                        MILLISECONDS);
        return () -> timer.cancel(false);
    }

    @Override
    public void finish() {
        drain();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        lastActiveNs = System.nanoTime();
        frames.offer((ByteBuf) bytes);
        takeFrames();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        replies.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (channel.isWritable()) resume();
    }

    /// A client may close its connection right after its last request, as with acks=0. That request still takes effect.
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof ChannelInputShutdownEvent)) return;
        if (closedExternally.getAsBoolean()) close();
        lostPeer |= stage == Stage.SERVING;
        inputEnded = true;
        resume();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause);
    }

    /// A reset by the peer is normal. Any other failure is a bug, and closes only this connection.
    private void fail(Throwable cause) {
        if (cause instanceof IOException) {
            onPeerLost();
            return;
        }
        FAILED.line()
                .addKeyValue("peer", client.peer().getHostAddress())
                .setCause(cause)
                .log("connection failed");
        close();
    }

    private void onPeerLost() {
        lostPeer |= stage == Stage.SERVING;
        close();
    }

    /// The channel is closed and unregistered, whether it was ever active or not. A socket that the sentinel has shut
    /// down looks like one that the peer has closed.
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        boolean byPeer = (lostPeer || stage == Stage.SERVING) && !closedExternally.getAsBoolean();
        end();
        order.close();
        frames.close();
        authenticationTimeout.onClosed();
        loop.remove(this);
        client.onClosed(byPeer);
    }

    private void resume() {
        if (takingFrames) return;
        takeFrames();
        replies.flush();
    }

    /// Processes frames until there are none left or the connection must pause. The caller flushes the responses.
    private void takeFrames() {
        if (!takingFrames) Wakeups.batch(this::takeFramesInBatch);
    }

    private void takeFramesInBatch() {
        takingFrames = true;
        try {
            while (stage == Stage.SERVING && !isWaiting() && mayTakeMore()) {
                Frame frame = order.next();
                if (frame == null) break;
                accept(frame);
            }
            if (inputEnded && !order.hasBacklog() && tasksOffLoop == 0) drain();
            if (stage != Stage.CLOSED) adjustReading();
        } catch (BadFrame e) {
            rejection()
                    .addKeyValue("declaredBytes", e.declaredBytes())
                    .addKeyValue("reason", e.getMessage())
                    .log("connection closed: bad frame");
            close();
        } catch (RuntimeException | Error e) {
            fail(e);
        } finally {
            takingFrames = false;
        }
    }

    private boolean isWaiting() {
        return held || tasksOffLoop > 0 || pause.isOn();
    }

    /// Flushes first, because responses that only wait for a flush do not mean that the peer is slow.
    private boolean mayTakeMore() {
        if (crowded()) replies.flush();
        return !crowded();
    }

    private boolean crowded() {
        return replies.size() >= settings.maxInFlight() || !channel.isWritable();
    }

    private void adjustReading() {
        boolean blocked = frames.blocked();
        if (blocked) memoryTurn.await();
        allowHalfClosure(order.hasBacklog() && handler.isAuthenticated() && !handler.isPipelined());
        boolean paused = blocked || order.hasBacklog() || isWaiting() || stage != Stage.SERVING || crowded();
        if (paused || !frames.midFrame()) frameStartNs = 0;
        else if (frameStartNs == 0) frameStartNs = lastActiveNs;
        if (channel.config().isAutoRead() == paused) channel.config().setAutoRead(!paused);
        lowWaterMark.await(frames.awaitedBytes());
    }

    /// Without a backlog, the end of the input closes the connection at once, which ends its sessions and long polls.
    private void allowHalfClosure(boolean allowed) {
        if (!inputEnded
                && channel.config() instanceof DuplexChannelConfig config
                && config.isAllowHalfClosure() != allowed) config.setAllowHalfClosure(allowed);
    }

    private void accept(Frame frame) {
        long receivedNs = System.nanoTime();
        frameStartNs = 0;
        if (tokens != null) {
            tokens.accept(frame.taken());
            return;
        }
        InFlightRequest request;
        try {
            ByteBuffer bytes = frame.bytes().nioBuffer();
            RequestHeader header = RequestParser.header(bytes);
            if (bytes.remaining() > LARGE_FRAME_BYTES && mayBeParsedOffLoop(header)) {
                parseOffLoop(header, bytes, frame, receivedNs);
                return;
            }
            request = parse(header, bytes, frame, receivedNs);
        } catch (BadRequest e) {
            frame.release();
            reject(e);
            return;
        } catch (Throwable e) {
            frame.release();
            throw e;
        }
        begin(request);
    }

    private void reject(BadRequest bad) {
        bad.on(rejection()).log("connection closed: bad request");
        close();
    }

    private void begin(InFlightRequest request) {
        authenticationTimeout.onRequest(request.header().apiKey(), handler.isAuthenticated());
        if (!request.isAnswered()) handle(request);
    }

    private boolean mayBeParsedOffLoop(RequestHeader header) {
        ApiKeys api = header.apiKey();
        return api != ApiKeys.PRODUCE
                && api != ApiKeys.FETCH
                && api != ApiKeys.API_VERSIONS
                && handler.isAuthenticated()
                && handler.serves(api, header.apiVersion());
    }

    private void parseOffLoop(RequestHeader header, ByteBuffer bytes, Frame frame, long receivedNs) {
        tasksOffLoop++;
        requestThreads.execute(() -> {
            Runnable next;
            try {
                AbstractRequest body = RequestParser.servedBody(header, bytes);
                next = () -> onParsed(new InFlightRequest(this, header, body, frame, receivedNs));
            } catch (Throwable e) {
                next = () -> {
                    frame.release();
                    if (e instanceof BadRequest bad) reject(bad);
                    else fail(e);
                };
            }
            if (!returnToLoop(next)) frame.release();
        });
    }

    private void onParsed(InFlightRequest request) {
        if (stage == Stage.SERVING) begin(queued(request));
        else request.discard();
    }

    /// See [ClientRequest#offLoop]. Thread-safe.
    void offLoop(Runnable work) {
        if (RequestThreads.isCurrentThread()) {
            work.run();
        } else if (channel.eventLoop().inEventLoop() && takingFrames) {
            tasksOffLoop++;
            requestThreads.execute(() -> {
                try {
                    work.run();
                } finally {
                    returnToLoop(() -> {});
                }
            });
        } else {
            requestThreads.execute(work);
        }
    }

    /// Ends one of [#tasksOffLoop]: runs `next` as part of taking frames, then takes more. False when the loop has
    /// ended.
    private boolean returnToLoop(Runnable next) {
        try {
            channel.eventLoop().execute(() -> {
                tasksOffLoop--;
                takingFrames = true;
                try {
                    next.run();
                } finally {
                    takingFrames = false;
                }
                resume();
            });
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    private InFlightRequest parse(RequestHeader header, ByteBuffer bytes, Frame frame, long receivedNs)
            throws BadRequest {
        if (LegacyProduce.is(header) && handler.isAuthenticated()) {
            ProduceRequest body = LegacyProduce.parse(bytes);
            InFlightRequest request = queued(new InFlightRequest(this, header, body, frame, receivedNs));
            request.answer(LegacyProduce.errorResponse(header, body, channel.alloc()));
            return request;
        }
        AbstractRequest body = RequestParser.body(header, bytes, handler);
        if (body instanceof ApiVersionsRequest versions) client.onApiVersions(versions);
        return queued(new InFlightRequest(this, header, body, frame, receivedNs));
    }

    private InFlightRequest queued(InFlightRequest request) {
        replies.add(request);
        return request;
    }

    /// A handler may throw an ApiException to respond with that error. Any other exception is a bug.
    private void handle(InFlightRequest request) {
        try {
            handler.handle(request);
        } catch (Throwable e) {
            request.fail(e);
        }
        request.onHandled(System.nanoTime());
    }

    /// Thread-safe. A response given while its request is being handled on this loop is written directly.
    void onAnswered(InFlightRequest request) {
        if (channel.eventLoop().inEventLoop() && takingFrames) {
            if (acceptAnswer(request)) writeReady();
        } else {
            loop.onAnswered(request);
        }
    }

    /// Returns true if this response is next in order. [#sendReady] then sends it, with all that were accepted
    /// meanwhile.
    boolean acceptAnswer(InFlightRequest request) {
        request.releaseFrame();
        if (stage != Stage.CLOSED) return replies.onAnswered(request);
        request.discard();
        return false;
    }

    void sendReady() {
        writeReady();
        replies.flush();
        if (stage == Stage.DRAINING) closeIfDrained();
        else resume();
    }

    private void writeReady() {
        try {
            replies.writeReady();
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private void onSent(ChannelFuture sent) {
        if (!sent.isSuccess()) {
            onPeerLost();
            return;
        }
        lastActiveNs = System.nanoTime();
        if (stage == Stage.DRAINING) closeIfDrained();
        else if (!channel.config().isAutoRead()) resume();
    }

    /// Stops reading requests, responds to those in flight, then closes. On the event loop.
    void drain() {
        if (stage != Stage.CLOSED) stage = Stage.DRAINING;
        channel.config().setAutoRead(false);
        closeIfDrained();
    }

    /// Closes the connection because this node has stopped serving clients. A client that waits for a metadata
    /// change gets its response first, since no other node could tell it the outcome. On the event loop.
    void disconnect() {
        if (replies.hasUnanswered(api -> api.forwardable)) drain();
        else close();
    }

    private void closeIfDrained() {
        if (replies.size() == 0) close();
    }

    @Override
    public void close() {
        end();
        var _ = channel.close();
    }

    private void end() {
        stage = Stage.CLOSED;
        replies.discard();
    }

    void reject(String reason) {
        rejection().log("connection closed: {}", reason);
        close();
    }

    private LoggingEventBuilder rejection() {
        return REJECTED.line()
                .addKeyValue("listener", client.listener())
                .addKeyValue("peer", client.peer().getHostAddress());
    }

    /// A timeout of Long.MAX_VALUE never expires. The last `pausedNs` do not count against the peer, because the
    /// event loop did not run.
    void checkDeadlines(long nowNs, long pausedNs) {
        authenticationTimeout.extend(pausedNs);
        if (frameStartNs != 0) frameStartNs += Math.min(pausedNs, nowNs - frameStartNs);
        if (authenticationTimeout.isLate(nowNs)) reject("timed out waiting for authentication or a first request");
        else if (frameStartNs != 0 && nowNs - frameStartNs > MILLISECONDS.toNanos(settings.frameMs()))
            reject("timed out waiting for the rest of a request");
        else if (replies.allAnswered() && nowNs - lastActiveNs > MILLISECONDS.toNanos(settings.idleMs())) {
            LOG.atDebug().addKeyValue("peer", client.peer().getHostAddress()).log("idle connection closed");
            close();
        }
    }
}
