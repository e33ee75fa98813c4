package io.chronik.server.metrics;

import io.chronik.api.metrics.Distribution;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.net.NetworkMeter;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiKeys;

/// The latency and size of requests by API, and the number of connections by listener.
final class RequestMeters implements NetworkMeter {
    private static final double NS_PER_MS = 1e6;
    private static final String PREFIX = "kafka_network_requestmetrics_";

    /// The buckets go from 10 us to about 5 minutes.
    private static Distribution times() {
        return Distribution.exponential(10_000, 1.5, 43);
    }

    private static final class Times {
        final Distribution total = times();
        final Distribution local = times();
        final Distribution remote = times();
        final Distribution send = times();
        final LongAdder requestBytes = new LongAdder();
        final LongAdder responseBytes = new LongAdder();
    }

    /// An entry is created by the first request of its API, and is read without a lock.
    private final Map<ApiKeys, Times> byApi = new ConcurrentHashMap<>();

    private final Map<String, LongAdder> connections = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> tlsRejections = new ConcurrentHashMap<>();

    @Override
    public void onResponse(
            ApiKeys api, int requestBytes, long responseBytes, long localNs, long remoteNs, long sendNs) {
        Times times = byApi.get(api);
        if (times == null) times = byApi.computeIfAbsent(api, _ -> new Times());
        times.total.observe(localNs + remoteNs + sendNs);
        times.local.observe(localNs);
        times.remote.observe(remoteNs);
        times.send.observe(sendNs);
        times.requestBytes.add(requestBytes);
        times.responseBytes.add(responseBytes);
    }

    @Override
    public void onConnections(String listener, int delta) {
        connections.computeIfAbsent(listener, _ -> new LongAdder()).add(delta);
    }

    @Override
    public void onTlsRejected(String listener) {
        tlsRejections.computeIfAbsent(listener, _ -> new LongAdder()).increment();
    }

    void collect(MetricFamilies families) {
        Family rejected = families.counter(
                "chronik_tls_refused", "Connections that were closed because TLS failed or was missing.", "listener");
        tlsRejections.forEach((listener, count) -> rejected.add(count.sum(), listener));
        Family open = families.localGauge(
                "kafka_server_socket_server_metrics_connection_count",
                "Open connections.",
                "listener",
                "networkProcessor");
        connections.forEach((listener, count) -> open.add(count.sum(), listener, "all"));

        time(families, "totaltimems", "Time from receiving a request to sending its response", times -> times.total);
        time(families, "localtimems", "Time spent in the request handler", times -> times.local);
        time(families, "remotetimems", "Time waiting for fsync, replication or new records", times -> times.remote);
        time(families, "responsesendtimems", "Time for which a response waited to be sent", times -> times.send);
        Family requestBytes = families.counter(PREFIX + "requestbytes", "Bytes of requests received.", "request");
        Family responseBytes = families.counter(PREFIX + "responsebytes", "Bytes of responses sent.", "request");
        byApi.forEach((api, times) -> {
            requestBytes.add(times.requestBytes.sum(), api.name);
            responseBytes.add(times.responseBytes.sum(), api.name);
        });
    }

    private void time(MetricFamilies families, String name, String help, Function<Times, Distribution> phase) {
        var summary = families.summary(PREFIX + name, help + ", in milliseconds.", NS_PER_MS, "request");
        byApi.forEach((api, times) -> summary.add(phase.apply(times), api.name));
    }
}
