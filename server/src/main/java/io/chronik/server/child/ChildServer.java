package io.chronik.server.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.chronik.admin.Failure;
import io.chronik.admin.extension.RecordCodec;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.time.Duration;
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

        /// Called when the node has stopped or died. The process ends after three seconds at the latest.
        default void close() {}
    }

    private final ChildProtocol<Q, A> protocol;
    private final DataOutputStream responses =
            new DataOutputStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));

    private ChildServer(ChildProtocol<Q, A> protocol) {
        this.protocol = protocol;
    }

    /// Serves requests until standard input closes, and then ends the process.
    public static <Q, A> void serve(ChildProtocol<Q, A> protocol, Supplier<Handler<Q, A>> factory) {
        System.setOut(System.err);
        logToStandardError();
        Handler<Q, A> handler = factory.get();
        new ChildServer<>(protocol).readRequests(handler);
        try {
            var _ = Thread.ofPlatform().daemon().start(handler::close).join(Duration.ofMillis(SHUTDOWN_MS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(0);
    }

    private void readRequests(Handler<Q, A> handler) {
        ExecutorService threads = Executors.newCachedThreadPool(
                Thread.ofPlatform().daemon().name("request-", 0).factory());
        try (var in = new DataInputStream(new BufferedInputStream(new FileInputStream(FileDescriptor.in)))) {
            while (true) {
                Frame request = Frame.readFrom(in);
                threads.execute(() -> send(respond(handler, request)));
            }
        } catch (IOException _) {
            // The node has closed the pipe.
        }
    }

    private Frame respond(Handler<Q, A> handler, Frame request) {
        try {
            A response = handler.handle(RecordCodec.read(protocol.requestType(), request.body()));
            byte[] body = RecordCodec.write(protocol.responseType(), response);
            if (body.length > Frame.MAX_BYTES)
                throw new Failure("the response is larger than " + (Frame.MAX_BYTES >> 20) + " MiB");
            return new Frame(request.id(), false, body);
        } catch (Failure e) {
            return new Frame(request.id(), true, String.valueOf(e.getMessage()).getBytes(UTF_8));
        } catch (RuntimeException | Error e) {
            LoggerFactory.getLogger(ChildServer.class).error("a request failed unexpectedly", e);
            return new Frame(request.id(), true, e.toString().getBytes(UTF_8));
        }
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
