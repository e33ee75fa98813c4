package io.chronik.api.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.chronik.host.isolation.Causes;
import io.chronik.host.startup.ReachedCaps;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.RecordCodec;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The child's end of a [ChildProcess]: the body of its `main` method.
public final class ChildServer<Q, A> {
    /// Starts a line of standard error that is not a warning.
    static final String INFO = "INFO ";

    private static final long SHUTDOWN_MS = 3_000;

    /// Thread-safe: each request is handled on a thread of its own, and may block.
    public interface Handler<Q, A> {
        A handle(Q request);

        /// Called when the node stops the child, but not when it dies. It gets three seconds.
        default void close() {}
    }

    private final ChildProtocol<Q, A> protocol;
    private final DataOutputStream responses =
            new DataOutputStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));

    private final CompletableFuture<Handler<Q, A>> handler = new CompletableFuture<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("request-", 0).factory());

    private ChildServer(ChildProtocol<Q, A> protocol) {
        this.protocol = protocol;
    }

    /// Serves requests until standard input closes, and then ends the process at once. The child must touch no file
    /// before `factory` is called.
    public static <Q, A> void serve(ChildProtocol<Q, A> protocol, Supplier<Handler<Q, A>> factory) {
        System.setOut(System.err);
        logToStandardError();
        ReachedCaps.recordIfRequested();
        var server = new ChildServer<>(protocol);
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> server.report("a thread has failed", failure));
        var in = new DataInputStream(new BufferedInputStream(new FileInputStream(FileDescriptor.in)));
        try (FileChannel lock = FileChannel.open(Path.of(Frame.readFrom(in).text()))) {
            var _ = lock.lock(0, Long.MAX_VALUE, true);
            server.send(Frame.of(Frame.Kind.LOCK, ""));
            server.readUntilHalt(in, factory);
        } catch (IOException e) {
            System.err.println("cannot take the lock of a child process: " + e);
            Runtime.getRuntime().halt(1);
        }
    }

    /// This thread only reads, so it notices the node's death whatever the handler is doing. It never returns, because
    /// the lock must be held for as long as another thread can write.
    private void readUntilHalt(DataInputStream in, Supplier<Handler<Q, A>> factory) {
        int status = 1;
        try {
            while (true) {
                Frame frame = Frame.readFrom(in);
                threads.execute(() -> onFrame(frame, factory));
            }
        } catch (IOException _) {
            status = 0;
        } catch (RuntimeException | Error e) {
            report("cannot take a request", e);
        } finally {
            Runtime.getRuntime().halt(status);
        }
    }

    private void onFrame(Frame frame, Supplier<Handler<Q, A>> factory) {
        switch (frame.kind()) {
            case START -> start(factory);
            case MESSAGE -> send(respond(frame));
            case STOP -> stop();
            case LOCK, FAILURE, BROKEN, UNAVAILABLE -> throw new IllegalStateException("unexpected " + frame.kind());
        }
    }

    private void start(Supplier<Handler<Q, A>> factory) {
        try {
            Handler<Q, A> built = factory.get();
            send(Frame.of(Frame.Kind.START, ""));
            handler.complete(built);
        } catch (RuntimeException | Error e) {
            report("the start failed", e);
            System.err.println(Causes.describe(e)); // The node reports the last line.
            Runtime.getRuntime().halt(1);
        }
    }

    private void stop() {
        try {
            Thread closing =
                    Thread.ofPlatform().daemon().start(() -> handler.join().close());
            var _ = closing.join(Duration.ofMillis(SHUTDOWN_MS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        send(Frame.of(Frame.Kind.STOP, ""));
    }

    private Frame respond(Frame request) {
        try {
            Q decoded = RecordCodec.read(protocol.requestType(), request.body());
            byte[] body =
                    RecordCodec.write(protocol.responseType(), handler.join().handle(decoded));
            if (body.length > Frame.MAX_BYTES)
                throw new Failure("the response is larger than " + (Frame.MAX_BYTES >> 20) + " MiB");
            return new Frame(request.id(), Frame.Kind.MESSAGE, body);
        } catch (RuntimeException | Error e) {
            boolean isExpected = e instanceof Failure && !Causes.isLinkage(e);
            if (!isExpected) report("a request failed unexpectedly", e);
            String message = isExpected ? String.valueOf(e.getMessage()) : e.toString();
            return new Frame(request.id(), Frame.Kind.FAILURE, message.getBytes(UTF_8));
        }
    }

    private void report(String what, Throwable failure) {
        LoggerFactory.getLogger(ChildServer.class).error(what, failure);
        if (!Causes.isLinkage(failure)) return;
        Frame.Kind kind = Causes.mayPass(failure) ? Frame.Kind.UNAVAILABLE : Frame.Kind.BROKEN;
        send(Frame.of(kind, Causes.describe(failure)));
    }

    private synchronized void send(Frame response) {
        try {
            response.writeTo(responses);
        } catch (IOException _) {
            // The node has ended, which the reader of its requests notices.
        }
    }

    /// Kafka's clients are silent, because their failures arrive as exceptions.
    private static void logToStandardError() {
        if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) return;
        context.reset();
        var appender = new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                StringBuilder line = new StringBuilder(event.getLevel().equals(Level.INFO) ? INFO : "");
                line.append(event.getFormattedMessage());
                if (event.getKeyValuePairs() != null)
                    event.getKeyValuePairs().forEach(pair -> line.append(' ').append(pair));
                if (event.getThrowableProxy() != null)
                    line.append(": ").append(ThrowableProxyUtil.asString(event.getThrowableProxy()));
                System.err.println(line.toString().replaceAll("\\s*\\R\\s*", " "));
            }
        };
        appender.setContext(context);
        appender.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(appender);
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.WARN);
        context.getLogger("io.chronik").setLevel(Level.INFO);
        context.getLogger("org.apache.kafka").setLevel(Level.OFF);
    }
}
