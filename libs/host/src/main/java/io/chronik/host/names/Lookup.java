package io.chronik.host.names;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// One lookup of a host name. Thread-safe.
public final class Lookup {
    /// How long a name that has resolved before waits for a fresh answer, because its host may have moved.
    static final long PATIENCE_MS = 250;

    private final String host;
    private final CompletableFuture<List<InetAddress>> answer;
    private final List<InetAddress> lastKnown;
    private final long startNs = System.nanoTime();

    Lookup(String host, CompletableFuture<List<InetAddress>> answer, List<InetAddress> lastKnown) {
        this.host = host;
        this.answer = answer;
        this.lastKnown = lastKnown;
    }

    /// The longest that [#addresses] is still worth waiting for; `Long.MAX_VALUE` if only the answer can help.
    public long waitMs() {
        if (answer.isDone()) return 0;
        if (lastKnown.isEmpty()) return Long.MAX_VALUE;
        return Math.max(0, PATIENCE_MS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
    }

    /// Runs `action`, which must not block, when the lookup has ended.
    public void whenEnded(Runnable action) {
        var _ = answer.whenComplete((_, _) -> action.run());
    }

    /// The answer, or the last known addresses while there is none; at least one. Never blocks.
    public List<InetAddress> addresses() throws UnknownHostException {
        Future.State state = answer.state();
        if (state == Future.State.SUCCESS) return answer.resultNow();
        if (state == Future.State.FAILED) {
            Throwable cause = answer.exceptionNow();
            throw new UnknownHostException(
                    cause instanceof UnknownHostException ? cause.getMessage() : host + ": " + cause);
        }
        if (lastKnown.isEmpty()) throw new UnknownHostException(host + ": the DNS server has not responded");
        return lastKnown;
    }

    /// [#addresses], after a wait of at most `maxWaitMs`. Like the JDK's lookups, it ignores interrupts.
    public List<InetAddress> await(long maxWaitMs) throws UnknownHostException {
        boolean interrupted = false;
        while (true) {
            try {
                var _ = answer.get(Math.min(maxWaitMs, waitMs()), TimeUnit.MILLISECONDS);
                break;
            } catch (ExecutionException | TimeoutException _) {
                break;
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) Thread.currentThread().interrupt();
        return addresses();
    }
}
