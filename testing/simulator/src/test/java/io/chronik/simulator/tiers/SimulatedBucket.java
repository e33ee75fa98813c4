package io.chronik.simulator.tiers;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.MemoryStore;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.ObjectStore.Listing;
import io.chronik.objectstore.StoreFailure;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.SimulatedProcess;
import io.chronik.simulator.environment.VirtualTime;
import io.chronik.simulator.oracle.Oracle;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// An object store in virtual time, which all nodes share. Until the network is calm it is slow, throttles, has
/// outages for one node or all, applies requests that it has reported as failed, and damages responses. It never
/// loses or changes a stored object.
final class SimulatedBucket {
    static final String URL = "s3://simulated/cluster";
    private static final int ALL_NODES = 0;
    private static final int TIMEOUT_MS = 150;
    private static final int MAX_LATE_MS = 1_200;

    /// Is told of each change just before it takes effect.
    interface Listener {
        default void onPut(int node, String key, byte[] bytes) {}

        default void onDelete(String key) {}
    }

    private final Cluster cluster;
    private final VirtualTime time;
    private final SeededRandom chance;
    private final Set<Situation> situations;
    private final NavigableMap<String, byte[]> objects = new TreeMap<>();
    private final Map<Integer, Long> outageEndsMs = new TreeMap<>();
    private final int latencyUs;
    private final int listingSize;
    private final int slowPercent;
    private final int rejectedPercent;
    private final int uncertainPercent;
    private final int damagedPercent;
    private final int outagePeriodMs;
    private final int maxUploadMs;
    private int lateCount;

    SimulatedBucket(Cluster cluster, SeededRandom chance, Set<Situation> situations) {
        this.cluster = cluster;
        this.time = cluster.time();
        this.chance = chance;
        this.situations = situations;
        this.latencyUs = (int) chance.between(500, chance.percent(70) ? 5_000 : 20_000);
        this.listingSize = chance.percent(50) ? 1_000 : (int) chance.between(5, 30);
        this.slowPercent = rate(15);
        this.rejectedPercent = rate(20);
        this.uncertainPercent = rate(20);
        this.damagedPercent = rate(25);
        this.outagePeriodMs = chance.percent(40) ? (int) chance.between(200, 900) : 0;
        // A copy then reaches a cut long after it was taken.
        this.maxUploadMs = cluster.has(Feature.BACKUPS) && chance.percent(65) ? (int) chance.between(20, 200) : 0;
    }

    private int rate(int maxPercent) {
        return chance.percent(50) ? (int) chance.between(1, maxPercent) : 0;
    }

    void start() {
        if (outagePeriodMs == 0) return;
        time.afterMs(chance.between(1, 2L * outagePeriodMs), () -> {
            if (cluster.network().isCalm()) return;
            int node = chance.percent(60)
                    ? ALL_NODES
                    : chance.pick(cluster.nodes()).id();
            long endMs = time.nowMs() + chance.between(20, chance.percent(70) ? 300 : 1_500);
            cluster.trace("the store is down until %d ms for node %d (0 is all)", endMs, node);
            outageEndsMs.merge(node, endMs, Math::max);
            start();
        });
    }

    NavigableMap<String, byte[]> objects() {
        return Collections.unmodifiableNavigableMap(objects);
    }

    void fill(Map<String, byte[]> stored) {
        objects.putAll(stored);
    }

    /// Whether no request that has failed is still going to take effect.
    boolean isSettled() {
        return lateCount == 0;
    }

    ObjectStore clientOf(int node, SimulatedProcess process, Listener listener) {
        return new Client(node, process, listener);
    }

    private boolean faulty(int percent) {
        return percent > 0 && !cluster.network().isCalm() && chance.percent(percent);
    }

    private long delayUs() {
        if (cluster.has(Feature.BACKUPS) && cluster.network().isCalm()) return chance.between(100, 2_000);
        return faulty(slowPercent) ? chance.between(20_000, 400_000) : chance.between(100, latencyUs);
    }

    private long uploadUs(String key) {
        boolean isSlow = maxUploadMs > 0
                && key.endsWith(".segment")
                && !cluster.network().isCalm();
        return isSlow ? chance.between(0, 1_000L * maxUploadMs) : 0;
    }

    private boolean isDownFor(int node) {
        long endMs = Math.max(outageEndsMs.getOrDefault(ALL_NODES, 0L), outageEndsMs.getOrDefault(node, 0L));
        return !cluster.network().isCalm() && time.nowMs() < endMs;
    }

    private byte[] perhapsCorrupted(byte[] bytes) {
        if (bytes.length == 0 || !faulty(damagedPercent)) return bytes;
        situations.add(Situation.CORRUPTED_RESPONSE);
        bytes[chance.below(bytes.length)] ^= (byte) (1 << chance.below(Byte.SIZE));
        return bytes;
    }

    /// A request that has left its process takes effect even if that process ends.
    private final class Client implements ObjectStore {
        private final int node;
        private final SimulatedProcess process;
        private final Listener listener;

        Client(int node, SimulatedProcess process, Listener listener) {
            this.node = node;
            this.process = process;
            this.listener = listener;
        }

        @Override
        public String url() {
            return URL;
        }

        @Override
        public CompletableFuture<Void> put(String key, Content content) {
            CompletableFuture<Void> response = new CompletableFuture<>();
            // The log may change before a thread of the store reads it.
            process.afterUs(delayUs() + uploadUs(key), () -> {
                try (InputStream in = content.open()) {
                    byte[] bytes = in.readAllBytes();
                    if (bytes.length != content.sizeBytes() || Content.of(bytes).crc32c() != content.crc32c()) {
                        throw new IOException("the content does not have its size and checksum");
                    }
                    change("PUT " + key, response, () -> {
                        listener.onPut(node, key, bytes);
                        objects.put(key, bytes);
                    });
                } catch (IOException | RuntimeException e) {
                    fail(response, StoreFailure.Kind.CONTENT, "PUT " + key + " (" + e + ")", 0);
                }
            });
            return response;
        }

        @Override
        public CompletableFuture<Void> delete(String key) {
            CompletableFuture<Void> response = new CompletableFuture<>();
            change("DELETE " + key, response, () -> {
                if (!objects.containsKey(key)) return;
                listener.onDelete(key);
                objects.remove(key);
            });
            return response;
        }

        private void change(String request, CompletableFuture<Void> response, Runnable effect) {
            send(request, response, () -> {
                if (!faulty(uncertainPercent)) {
                    effect.run();
                    process.afterUs(delayUs(), () -> response.complete(null));
                    return;
                }
                boolean late = chance.percent(50);
                if (request.startsWith("PUT")) {
                    situations.add(late ? Situation.LATE_PUT : Situation.FAILED_PUT_TOOK_EFFECT);
                }
                fail(response, late ? StoreFailure.Kind.TIMEOUT : StoreFailure.Kind.SERVER_ERROR, request, delayUs());
                lateCount++;
                time.afterMs(late ? chance.between(50, MAX_LATE_MS) : 0, () -> {
                    cluster.trace("store: the failed %s of node %d takes effect", request, node);
                    lateCount--;
                    effect.run();
                });
            });
        }

        @Override
        public CompletableFuture<byte[]> get(String key) {
            CompletableFuture<byte[]> response = new CompletableFuture<>();
            download("GET " + key, key, response, stored -> {
                if (truncates(key, response)) return;
                response.complete(perhapsCorrupted(stored.clone()));
            });
            return response;
        }

        @Override
        public CompletableFuture<Void> read(String key, long position, int[] partSizes, PartSink sink) {
            CompletableFuture<Void> response = new CompletableFuture<>();
            download(
                    "GET " + key + " from " + position,
                    key,
                    response,
                    stored -> new Parts(key, stored, partSizes.clone(), sink, response).deliver(0, (int) position));
            return response;
        }

        private final class Parts {
            private final String key;
            private final byte[] stored;
            private final int[] sizes;
            private final PartSink sink;
            private final CompletableFuture<Void> response;

            Parts(String key, byte[] stored, int[] sizes, PartSink sink, CompletableFuture<Void> response) {
                this.key = key;
                this.stored = stored;
                this.sizes = sizes;
                this.sink = sink;
                this.response = response;
            }

            void deliver(int index, int position) {
                if (index == sizes.length) {
                    response.complete(null);
                    return;
                }
                int end = position + sizes[index];
                Oracle.check(end <= stored.length, "S5: node %d reads beyond the end of %s", node, key);
                if (truncates(key, response)) return;
                try {
                    sink.accept(index, perhapsCorrupted(Arrays.copyOfRange(stored, position, end)));
                } catch (RuntimeException rejected) {
                    response.completeExceptionally(StoreFailure.in(rejected)
                            .orElseGet(() -> new StoreFailure(StoreFailure.Kind.DAMAGED_OBJECT, key, rejected)));
                    return;
                }
                process.afterUs(chance.between(0, 500), () -> deliver(index + 1, end));
            }
        }

        private boolean truncates(String key, CompletableFuture<?> response) {
            if (!faulty(damagedPercent / 2)) return false;
            situations.add(Situation.TRUNCATED_RESPONSE);
            fail(response, StoreFailure.Kind.TRUNCATED, "GET " + key, 0);
            return true;
        }

        private void download(String request, String key, CompletableFuture<?> response, Consumer<byte[]> received) {
            send(request, response, () -> {
                byte[] stored = objects.get(key);
                if (stored == null) fail(response, StoreFailure.Kind.NO_SUCH_OBJECT, request, delayUs());
                else process.afterUs(delayUs(), () -> received.accept(stored));
            });
        }

        @Override
        public CompletableFuture<Listing> list(String prefix, String continuation) {
            CompletableFuture<Listing> response = new CompletableFuture<>();
            send("LIST " + prefix, response, () -> {
                Listing listing = MemoryStore.shuffledPage(objects, prefix, continuation, listingSize);
                process.afterUs(delayUs(), () -> response.complete(listing));
            });
            return response;
        }

        /// `accepted` runs in the store, unless the request fails without any effect.
        private void send(String request, CompletableFuture<?> response, Runnable accepted) {
            time.afterUs(delayUs(), () -> {
                cluster.digest().add("store", time.nowUs(), node, request.hashCode());
                cluster.trace("store: %s from node %d", request, node);
                if (isDownFor(node)) {
                    if (chance.percent(50)) fail(response, StoreFailure.Kind.UNREACHABLE, request, 0);
                    else fail(response, StoreFailure.Kind.TIMEOUT, request, TIMEOUT_MS * 1_000L);
                } else if (faulty(rejectedPercent)) fail(response, StoreFailure.Kind.THROTTLED, request, delayUs());
                else accepted.run();
            });
        }

        private void fail(CompletableFuture<?> response, StoreFailure.Kind kind, String request, long delayUs) {
            process.afterUs(delayUs, () -> {
                cluster.trace("node %d: %s fails: %s", node, request, kind);
                response.completeExceptionally(new StoreFailure(kind, request + " failed: " + kind));
            });
        }

        @Override
        public void close() {}
    }
}
