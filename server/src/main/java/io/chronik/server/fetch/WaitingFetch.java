package io.chronik.server.fetch;

import io.chronik.base.Lane;
import io.chronik.replication.HighWatermarkListener;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.server.net.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.requests.FetchRequest;
import org.jspecify.annotations.Nullable;

/// A consumer's fetch from its arrival to its response, like Kafka's delayed fetch. It reads immediately, and if
/// that yields too little, waits until a high watermark advances or the timeout expires. Partitions wake it;
/// nothing polls.
///
/// Its state is owned by the connection's event loop, to which partitions and the timer post events.
final class WaitingFetch {
    /// A longer wait is cut short, so that the state of a client that has disappeared is freed soon.
    private static final int MAX_WAIT_MS = 60_000;

    /// The limits of one fetch.
    record Terms(int maxWaitMs, int minBytes, int maxBytes, PartitionReader.Client client) {
        /// The largest response unless `fetch.min.bytes` is larger. It is the size to which Linux lets a
        /// socket's send buffer grow (tcp_wmem). A larger response is sent in pieces, each with a wake-up here
        /// and at the client.
        private static final int BUFFERED_BYTES = 4 << 20;

        /// `nodeMaxBytes` is the node's `fetch.max.bytes`.
        ///
        /// The minimum is capped at the maximum. If the maximum is zero or negative, a fetch with a positive
        /// minimum still waits for the one batch that is always returned.
        static Terms of(FetchRequest fetch, int nodeMaxBytes, @Nullable Predicate<String> mayRead) {
            int boundBytes = Math.min(nodeMaxBytes, Math.max(fetch.minBytes(), BUFFERED_BYTES));
            int maxBytes = Math.max(0, Math.min(fetch.maxBytes(), boundBytes));
            int minBytes = Math.min(fetch.minBytes(), Math.max(1, maxBytes));
            return new Terms(fetch.maxWait(), minBytes, maxBytes, PartitionReader.Client.of(fetch, mayRead));
        }
    }

    private final ClientRequest request;
    private final List<FetchTarget> targets;
    private final Terms terms;
    private final PartitionReader reader;
    private final Lane timers;
    private final Consumer<List<FetchedPartition>> respond;
    private final List<Watch> watches = new ArrayList<>();
    private final AtomicBoolean recheckPosted = new AtomicBoolean();
    private volatile boolean done;
    private Lane.@Nullable Timer timer;

    WaitingFetch(
            ClientRequest request,
            List<FetchTarget> targets,
            Terms terms,
            PartitionReader reader,
            Lane timers,
            Consumer<List<FetchedPartition>> respond) {
        this.request = request;
        this.targets = targets;
        this.terms = terms;
        this.reader = reader;
        this.timers = timers;
        this.respond = respond;
    }

    void start() {
        List<FetchedPartition> results = read();
        if (terms.maxWaitMs <= 0 || targets.isEmpty() || satisfied(results)) {
            respond.accept(results);
            return;
        }
        results.forEach(FetchedPartition::release);
        for (FetchedPartition result : results) {
            if (result.replica() != null && result.seen() != null) {
                watches.add(new Watch(result.replica(), result.seen()));
            }
        }
        timer = timers.after(Math.min(terms.maxWaitMs, MAX_WAIT_MS), this::onTimeOver);
        watches.forEach(Watch::start);
    }

    /// If the read throws, the request fails with that exception, so the wait ends.
    private List<FetchedPartition> read() {
        try {
            return reader.readAll(targets, terms.maxBytes, terms.client);
        } catch (RuntimeException broken) {
            stop();
            throw broken;
        }
    }

    private boolean satisfied(List<FetchedPartition> results) {
        long bytes = 0;
        for (FetchedPartition result : results) {
            if (result.urgent()) return true;
            bytes += result.sizeBytes();
        }
        return bytes >= terms.minBytes || (bytes > 0 && reader.leftAny(results, terms.client));
    }

    /// Watches one partition. Runs on that partition's lane.
    private final class Watch implements HighWatermarkListener {
        private final Partition partition;
        private volatile PartitionView seen;

        Watch(Partition partition, PartitionView seen) {
            this.partition = partition;
            this.seen = seen;
        }

        void start() {
            partition.lane().execute(() -> partition.addListener(this));
        }

        void stop() {
            partition.lane().execute(() -> partition.removeListener(this));
        }

        @Override
        public void onChange(PartitionView view) {
            PartitionView before = seen;
            boolean news = view.highWatermark() != before.highWatermark()
                    || view.lastStableOffset() != before.lastStableOffset()
                    || view.role() != before.role()
                    || view.leaderEpoch() != before.leaderEpoch();
            if (!news) return;
            seen = view;
            if (!done && recheckPosted.compareAndSet(false, true)) {
                request.connection().eventLoop().execute(request.guarded(WaitingFetch.this::recheck));
            }
        }
    }

    private void recheck() {
        recheckPosted.set(false);
        if (done) return;
        List<FetchedPartition> results = read();
        if (satisfied(results)) finish(results);
        else results.forEach(FetchedPartition::release);
    }

    /// Runs on the timer lane. The watches are stopped here, because a closed connection's event loop runs no more
    /// tasks.
    private void onTimeOver() {
        watches.forEach(Watch::stop);
        request.connection().eventLoop().execute(request.guarded(() -> {
            if (!done) finish(read());
        }));
    }

    private void finish(List<FetchedPartition> results) {
        stop();
        respond.accept(results);
    }

    private void stop() {
        done = true;
        if (timer != null) timer.cancel();
        watches.forEach(Watch::stop);
    }
}
