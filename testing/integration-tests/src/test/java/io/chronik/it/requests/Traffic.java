package io.chronik.it.requests;

import io.chronik.it.node.NodeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/// Many clients that send generated requests to one node at once, until a count is reached.
final class Traffic {
    private static final int MAX_BURST = 150;

    private final NodeProcess node;
    private final Cluster cluster;
    private final ApiMix mix;
    private final long seed;
    private final int connections;
    private final AtomicLong sent = new AtomicLong();
    private final Map<String, String> failures = new TreeMap<>();

    Traffic(NodeProcess node, ApiMix mix, long seed, int connections) {
        this.node = node;
        this.mix = mix;
        this.seed = seed;
        this.connections = connections;
        this.cluster = new Cluster("", node.port());
    }

    /// Sends `count` more requests; returns what went wrong, one text for each kind.
    List<String> send(long count) {
        long end = sent.get() + count;
        List<Thread> clients = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            int number = i;
            clients.add(Thread.ofPlatform().name("requests-" + i).start(() -> converse(number, end)));
        }
        for (Thread client : clients) {
            join(client);
        }
        synchronized (failures) {
            return List.copyOf(failures.values());
        }
    }

    private static void join(Thread client) {
        try {
            client.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private void converse(int number, long end) {
        long own = RequestRandom.seed(seed, number + sent.get() * connections);
        RequestRandom bursts = new RequestRandom(own);
        try (Pipeline pipeline = new Pipeline(node.port(), mix, cluster, new Conversation(number))) {
            long next = 0;
            while (sent.get() < end && node.isAlive()) {
                long[] seeds = new long[1 + (bursts.below(3) == 0 ? 0 : bursts.below(MAX_BURST))];
                for (int i = 0; i < seeds.length; i++) {
                    seeds[i] = RequestRandom.seed(own, next++);
                }
                sent.addAndGet(seeds.length);
                try {
                    pipeline.send(seeds);
                } catch (Pipeline.Unanswered e) {
                    failed(number, pipeline, e);
                }
            }
        } catch (RuntimeException | Error e) {
            synchronized (failures) {
                failures.putIfAbsent(e.toString(), "the generator itself: " + e);
            }
            throw e;
        }
    }

    private void failed(int number, Pipeline pipeline, Pipeline.Unanswered e) {
        Request request = e.request;
        synchronized (failures) {
            failures.computeIfAbsent(request.key() + " " + e.getMessage(), kind -> {
                String replay = pipeline.history().stream()
                        .map(past -> number + ":" + Long.toUnsignedString(past.seed(), 16))
                        .reduce((all, one) -> all + " " + one)
                        .orElse("");
                return "%s%n  %s%n  %s%n  again: replay %d:%s%n  with what went before: replay %s"
                        .formatted(
                                e.getMessage(),
                                request,
                                request.text(),
                                number,
                                Long.toUnsignedString(request.seed(), 16),
                                replay);
            });
        }
    }

    long sent() {
        return sent.get();
    }
}
