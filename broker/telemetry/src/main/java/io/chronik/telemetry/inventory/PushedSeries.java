package io.chronik.telemetry.inventory;

import io.chronik.admin.client.ClientInfo.Latency;
import io.chronik.admin.client.ClientInfo.PushedMetric;
import io.chronik.admin.client.ClientInfo.Reported;
import io.chronik.telemetry.payload.DataPoint;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// The metrics of one client instance after a push: the gauges of that push, and the totals of all counters so far.
/// Immutable.
///
/// @param bytes the estimated heap
/// @param dropped the points of the push that there was no room for
record PushedSeries(List<DataPoint> points, long pushedNs, int intervalMs, long bytes, int dropped) {
    static final PushedSeries NONE = new PushedSeries(List.of(), 0, 0, 0, 0);

    private static final long INSTANCE_BYTES = 250;
    private static final long POINT_BYTES = 180;
    private static final String FAILED_RECORDS = "org.apache.kafka.producer.record.error.total";

    /// Libraries differ in which of these they have. The first that has a value is shown.
    private static final List<String> LATENCIES = List.of(
            "org.apache.kafka.producer.request.latency",
            "org.apache.kafka.producer.node.request.latency",
            "org.apache.kafka.consumer.fetch.manager.fetch.latency",
            "org.apache.kafka.consumer.share.fetch.manager.fetch.latency",
            "org.apache.kafka.consumer.node.request.latency");

    private record Series(String name, String topic, String labels) {
        Series(DataPoint point) {
            this(point.name(), point.topic(), point.labels());
        }
    }

    /// The state after one more push. `grow` is asked for each number of bytes beyond the present size.
    PushedSeries after(List<DataPoint> pushed, int newIntervalMs, long nowNs, LongPredicate grow) {
        Map<Series, DataPoint> merged = new LinkedHashMap<>();
        for (DataPoint point : pushed) merged.merge(new Series(point), point, PushedSeries::followedBy);
        int pushedCount = merged.size();
        for (DataPoint old : points) {
            if (old.kind() != DataPoint.Kind.GAUGE)
                merged.merge(new Series(old), old, (newer, older) -> followedBy(older, newer));
        }
        List<DataPoint> all = List.copyOf(merged.values());
        long neededBytes = INSTANCE_BYTES;
        long heldBytes = bytes;
        int kept = 0;
        for (DataPoint point : all) {
            long nextBytes = neededBytes + bytesOf(point);
            if (nextBytes > heldBytes && !grow.test(nextBytes - heldBytes)) break;
            heldBytes = Math.max(heldBytes, nextBytes);
            neededBytes = nextBytes;
            kept++;
        }
        return new PushedSeries(
                List.copyOf(all.subList(0, kept)),
                nowNs,
                newIntervalMs,
                kept == 0 ? 0 : neededBytes,
                Math.max(0, pushedCount - kept));
    }

    private static DataPoint followedBy(DataPoint older, DataPoint newer) {
        if (newer.kind() != DataPoint.Kind.DELTA) return newer;
        double sum = older.value() + newer.value();
        return Double.isFinite(sum)
                ? new DataPoint(newer.name(), newer.topic(), newer.labels(), newer.kind(), sum)
                : older;
    }

    private static long bytesOf(DataPoint point) {
        return POINT_BYTES
                + 2L
                        * (point.name().length()
                                + point.topic().length()
                                + point.labels().length());
    }

    /// Whether the instance has missed a push.
    boolean isOverdue(long nowNs) {
        return nowNs - pushedNs > TimeUnit.MILLISECONDS.toNanos(2L * intervalMs);
    }

    boolean isExpired(long nowNs) {
        return isOverdue(nowNs) && nowNs - pushedNs > ClientInventory.RETENTION_NS;
    }

    Stream<PushedMetric> metrics(Uuid instanceId, long nowNs) {
        String id = instanceId.toString();
        return points.stream()
                .map(point -> new PushedMetric(
                        id,
                        point.name(),
                        Optional.of(point.topic()).filter(topic -> !topic.isEmpty()),
                        point.labels(),
                        point.value(),
                        point.kind() != DataPoint.Kind.GAUGE,
                        TimeUnit.NANOSECONDS.toMillis(Math.max(0, nowNs - pushedNs))));
    }

    Reported summary() {
        Optional<Latency> latency =
                LATENCIES.stream().flatMap(name -> latency(name).stream()).findFirst();
        return new Reported(latency, (long) statistics(FAILED_RECORDS).getSum());
    }

    private Optional<Latency> latency(String name) {
        DoubleSummaryStatistics averages = statistics(name + ".avg");
        double maxMs = Math.max(averages.getMax(), statistics(name + ".max").getMax());
        return averages.getCount() == 0 ? Optional.empty() : Optional.of(new Latency(averages.getAverage(), maxMs, 1));
    }

    /// librdkafka reports 0 for a node that it has sent nothing to. The upper bound keeps sums finite.
    private DoubleSummaryStatistics statistics(String name) {
        return points.stream()
                .filter(point -> point.name().equals(name) && point.value() > 0)
                .mapToDouble(point -> Math.min(point.value(), Integer.MAX_VALUE))
                .summaryStatistics();
    }
}
