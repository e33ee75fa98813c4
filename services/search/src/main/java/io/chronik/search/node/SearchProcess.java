package io.chronik.search.node;

import static java.util.Objects.requireNonNullElse;
import static java.util.Objects.requireNonNullElseGet;

import io.chronik.api.child.ChildEnded;
import io.chronik.api.child.ChildGroup;
import io.chronik.api.child.ChildLaunch;
import io.chronik.api.child.ChildProcess;
import io.chronik.api.memory.ChildMemory.Reservation;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.protocol.Failure;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.message.SearchResponse;
import io.chronik.search.protocol.SearchCall;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// The child process with this node's indexes. It is started by the first assignment, and again after it has ended.
/// [#assign] and [#remove] are for one thread; the other methods are thread-safe.
final class SearchProcess implements AutoCloseable {
    private static final long HANG_CHECK_MS = 1_000;

    /// Longer than the child lets a search run.
    static final long SEARCH_TIMEOUT_MS = 65_000;

    private final SearchSettings settings;
    private final ChildGroup children;
    private final FeatureGuard guard;
    private final Runnable onEnded;
    private final AtomicLong starts = new AtomicLong();
    private volatile @Nullable ChildProcess<SearchCall, SearchResponse> child;
    private volatile CompletableFuture<String> ended = CompletableFuture.completedFuture("");
    private boolean isClosed;

    /// Kept across restarts. Otherwise queries could take it, and search would wait for them.
    private volatile @Nullable Reservation memory;

    /// @param onEnded must not block
    SearchProcess(SearchSettings settings, FeatureGuard guard, Runnable onEnded) {
        this.settings = settings;
        this.guard = guard;
        this.onEnded = onEnded;
        children = new ChildGroup(settings.directory(), guard);
    }

    /// @throws Failure if the child has ended, or gets no memory. The next call starts another one.
    SearchResponse.Assigned assign(SearchCall.Assign assignment) {
        try {
            return (SearchResponse.Assigned) callUnlessHung(running(), assignment);
        } catch (ExecutionException e) {
            throw failed(reasonOf(e));
        } catch (java.util.concurrent.TimeoutException _) {
            throw failed("it stopped responding");
        } catch (ChildEnded | IOException e) {
            throw failed(String.valueOf(e.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw failed("the node is shutting down");
        }
    }

    private static SearchResponse callUnlessHung(ChildProcess<SearchCall, SearchResponse> process, SearchCall call)
            throws ExecutionException, InterruptedException, java.util.concurrent.TimeoutException {
        CompletableFuture<SearchResponse> response = process.send(call);
        HangDetector detector = new HangDetector();
        for (long waitedMs = HANG_CHECK_MS; ; waitedMs += HANG_CHECK_MS) {
            try {
                return response.get(HANG_CHECK_MS, TimeUnit.MILLISECONDS);
            } catch (java.util.concurrent.TimeoutException e) {
                var cpu = ProcessHandle.of(process.pid())
                        .flatMap(handle -> handle.info().totalCpuDuration());
                if (detector.hangs(waitedMs, cpu.orElse(Duration.ZERO))) throw e;
            }
        }
    }

    /// Waits for memory without the monitor, which [#close] needs.
    private ChildProcess<SearchCall, SearchResponse> running() throws IOException {
        var current = child;
        if (current != null) return current;
        return start(requireNonNullElseGet(memory, this::reserve));
    }

    private Reservation reserve() {
        try {
            return settings.reserveMemory();
        } catch (Failure e) {
            guard.onUnavailable(String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private synchronized ChildProcess<SearchCall, SearchResponse> start(Reservation reserved) throws IOException {
        if (isClosed) {
            reserved.close();
            throw new IOException("the node is shutting down");
        }
        memory = reserved;
        ChildLaunch launch = settings.launch();
        children.claim();
        // A child that was killed leaves its temporary files behind.
        Utils.delete(launch.directory().toFile());
        var current = children.start(launch, SearchCall.PROTOCOL);
        child = current;
        reserved.onStarted(current.pid(), current::kill);
        starts.incrementAndGet();
        ended = current.ended();
        var _ = ended.thenRun(onEnded);
        return current;
    }

    private Failure failed(String reason) {
        var current = child;
        if (current != null) current.kill(reason);
        stop();
        return new Failure("the search process has ended: " + reason
                + (reason.equals(ChildProcess.OUT_OF_HEAP) ? "; raise " + SearchSettings.HEAP : ""));
    }

    /// Runs a search, or asks for mappings.
    PeerReply call(SearchCall call) {
        var current = child;
        if (current == null) return new PeerReply.Failed("the search process is not running");
        try {
            var reply = (SearchResponse.Reply) current.send(call).get(SEARCH_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            return reply.status() == 503
                    ? new PeerReply.Failed(JsonTrees.response(reply.json())
                            .at("/error/reason")
                            .asText()
                            .replaceFirst("\\.$", ""))
                    : new PeerReply.Executed(reply);
        } catch (ExecutionException e) {
            String reason = reasonOf(e);
            // A search that exhausts one node's heap must not do so on all nodes.
            if (reason.equals(ChildProcess.OUT_OF_HEAP))
                throw new SearchRefused(
                        429,
                        "circuit_breaking_exception",
                        "The search process ran out of Java heap. Ask for fewer hits or buckets, or raise "
                                + SearchSettings.HEAP + ".");
            if (e.getCause() instanceof ChildEnded)
                return new PeerReply.Failed("the search process has ended: " + reason);
            throw new SearchRefused(500, "search_phase_execution_exception", "The search failed: " + reason);
        } catch (java.util.concurrent.TimeoutException _) {
            throw SearchErrors.unavailable("The search process did not respond in time.");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new PeerReply.Failed("the node is shutting down");
        }
    }

    private static String reasonOf(ExecutionException failure) {
        return String.valueOf(requireNonNullElse(failure.getCause(), failure).getMessage());
    }

    /// Ends the child, and deletes all indexes.
    void remove() throws IOException {
        release();
        children.claim();
        Utils.delete(settings.directory().toFile());
    }

    private void release() {
        stop();
        Reservation held = memory;
        memory = null;
        if (held != null) {
            var _ = ended.thenRun(held::close);
        }
    }

    private void stop() {
        var current = child;
        if (current != null) current.close();
        child = null;
    }

    boolean isRunning() {
        return !ended.isDone();
    }

    long startCount() {
        return starts.get();
    }

    OptionalLong residentBytes() {
        var current = child;
        return current == null ? OptionalLong.empty() : current.residentBytes();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        release();
    }
}
