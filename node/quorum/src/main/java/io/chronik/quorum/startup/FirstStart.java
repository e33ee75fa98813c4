package io.chronik.quorum.startup;

import io.chronik.host.config.HostPort;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.liveness.RunQueue;
import io.chronik.host.startup.StartFailure;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.quorum.directory.NodeProperties;
import io.chronik.quorum.membership.MemberCall;
import io.chronik.quorum.membership.RollCall;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// Finds out whether a node with an empty directory, whose configuration names no other node, is the missing member of
/// a cluster. Such a cluster keeps calling ([RollCall]). So the internal port listens from the beginning of the
/// start, and the kernel collects the attempts while the node does other work. Used by the starting thread.
public final class FirstStart implements AutoCloseable {
    /// Long enough for two calls.
    static final long LISTEN_MS = 5 * RollCall.MISSING_MS / 2;

    private static final int MAX_FACTOR = 8;
    private static final int TLS_HANDSHAKE = 0x16;
    private static final int GREETING_BYTES = 256;
    private static final int GREETING_MS = 100;
    private static final int MAX_CONNECTIONS = 32;
    private static final long CALL_MS = 10_000;
    /// A new node that wants to join over TLS looks the same, and never calls.
    private static final long TLS_CALL_MS = 3_000;

    /// What has connected, from the weakest evidence to the strongest.
    private enum Heard {
        NOTHING,
        TLS,
        ROLL_CALL
    }

    private final @Nullable ServerSocketChannel socket;
    private final long sinceNs = System.nanoTime();
    private Heard heard = Heard.NOTHING;

    private FirstStart(@Nullable ServerSocketChannel socket) {
        this.socket = socket;
    }

    /// Listens only if the node would bootstrap a cluster alone, at a port that other nodes can know.
    public static FirstStart of(NodeConfig config) throws IOException {
        HostPort bind = config.listeners().internal().bind();
        boolean listens = config.cluster().bootstrapsAlone()
                && bind.port() != 0
                && NodeProperties.readAny(config.storage().directory()).isEmpty();
        return listens ? listeningAt(bind) : new FirstStart(null);
    }

    static FirstStart listeningAt(HostPort bind) throws IOException {
        ServerSocketChannel socket = ServerSocketChannel.open();
        try {
            socket.setOption(StandardSocketOptions.SO_REUSEADDR, true)
                    .bind(
                            bind.host().isEmpty()
                                    ? new InetSocketAddress(bind.port())
                                    : new InetSocketAddress(bind.host(), bind.port()))
                    .configureBlocking(false);
            return new FirstStart(socket);
        } catch (IOException failure) {
            socket.close();
            throw failure;
        }
    }

    /// Frees the port for the internal listener. Blocks until it has listened for [#LISTEN_MS].
    public void endListening() throws IOException {
        if (socket == null) return;
        try (socket) {
            // On an overloaded machine the callers may be late too.
            long factor = Math.clamp((long) new RunQueue(Path.of("/proc")).getAsDouble() / 2, 1, MAX_FACTOR);
            Utils.sleep(Math.max(0, factor * LISTEN_MS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNs)));
            for (int i = 0; i < MAX_CONNECTIONS && heard != Heard.ROLL_CALL; i++) {
                try (SocketChannel connection = socket.accept()) {
                    if (connection == null) return;
                    Heard one = greetingOf(connection);
                    if (one.compareTo(heard) > 0) heard = one;
                }
            }
        }
    }

    private static Heard greetingOf(SocketChannel connection) {
        try {
            byte[] bytes = new byte[GREETING_BYTES];
            connection.socket().setSoTimeout(GREETING_MS);
            int count = Math.max(0, connection.socket().getInputStream().read(bytes));
            if (bytes[0] == TLS_HANDSHAKE) return Heard.TLS;
            boolean isCall =
                    new String(bytes, 0, count, StandardCharsets.ISO_8859_1).contains(PeerNetwork.ROLL_CALL_SUFFIX);
            return isCall ? Heard.ROLL_CALL : Heard.NOTHING;
        } catch (IOException silent) {
            return Heard.NOTHING;
        }
    }

    /// The call that the internal listener gets next, if a cluster has tried one. Otherwise it does not wait.
    ///
    /// @throws StartFailure if nodes use TLS, and this one has no certificate to ask them with
    public Optional<MemberCall> awaitCall(CompletableFuture<MemberCall> firstCall, boolean hasCertificate) {
        if (heard == Heard.NOTHING && !firstCall.isDone()) return Optional.empty();
        Optional<MemberCall> call = firstCall
                .thenApply(Optional::of)
                .completeOnTimeout(Optional.empty(), heard == Heard.TLS ? TLS_CALL_MS : CALL_MS, TimeUnit.MILLISECONDS)
                .join();
        if (call.isPresent() || heard != Heard.TLS || hasCertificate) return call;
        throw new StartFailure(
                "the data directory is empty, and other nodes connect to the internal port with TLS, so this"
                        + " node seems to belong to a secured cluster. Mount its volume, or give it a certificate with"
                        + " `chronik security admit`. For a new cluster, choose another port with --internal");
    }

    @Override
    public void close() {
        try {
            if (socket != null) socket.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
