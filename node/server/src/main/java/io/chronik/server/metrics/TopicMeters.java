package io.chronik.server.metrics;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.partitions.api.records.FetchMeter;
import io.chronik.partitions.api.records.ProduceMeter;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/// Produce and fetch traffic, in total and by topic. Only the total includes topics beyond `maxTopics`, and failed
/// fetches of topics that never had traffic, so clients cannot create series by inventing names.
final class TopicMeters implements ProduceMeter, FetchMeter {
    private static final String PREFIX = "kafka_server_brokertopicmetrics_";

    private enum Counter {
        BYTES_IN("bytesin", "Bytes of records appended by producers."),
        BYTES_OUT("bytesout", "Bytes of records sent to consumers."),
        PRODUCES("totalproducerequests", "Produce requests, counted once for each of their partitions."),
        FETCHES("totalfetchrequests", "Fetch requests, counted once for each of their partitions."),
        FAILED_PRODUCES("failedproducerequests", "Partitions of produce requests that failed."),
        FAILED_FETCHES("failedfetchrequests", "Partitions of fetch requests that failed.");

        final String suffix;
        final String help;

        Counter(String suffix, String help) {
            this.suffix = suffix;
            this.help = help;
        }
    }

    private static final class Counts {
        final LongAdder bytesIn = new LongAdder();
        final LongAdder bytesOut = new LongAdder();
        final LongAdder produces = new LongAdder();
        final LongAdder fetches = new LongAdder();
        final LongAdder failedProduces = new LongAdder();
        final LongAdder failedFetches = new LongAdder();
        /// The number of consecutive scrapes that did not find the topic on this node.
        volatile int absences;

        void addProduced(int batches, int failed, long sizeBytes) {
            produces.add(batches);
            bytesIn.add(sizeBytes);
            if (failed > 0) failedProduces.add(failed);
        }

        long sum(Counter counter) {
            return switch (counter) {
                case BYTES_IN -> bytesIn.sum();
                case BYTES_OUT -> bytesOut.sum();
                case PRODUCES -> produces.sum();
                case FETCHES -> fetches.sum();
                case FAILED_PRODUCES -> failedProduces.sum();
                case FAILED_FETCHES -> failedFetches.sum();
            };
        }
    }

    private final Counts all = new Counts();
    /// Absorbs the counts of topics that have no series. Never reported.
    private final Counts others = new Counts();
    private final Map<String, Counts> byTopic = new ConcurrentHashMap<>();
    private final int maxTopics;

    TopicMeters(int maxTopics) {
        this.maxTopics = maxTopics;
    }

    private Counts of(String topic) {
        Counts counts = byTopic.get(topic);
        if (counts != null) return counts;
        return byTopic.size() < maxTopics ? byTopic.computeIfAbsent(topic, _ -> new Counts()) : others;
    }

    @Override
    public void onProduced(String topic, int batches, int failed, long sizeBytes) {
        of(topic).addProduced(batches, failed, sizeBytes);
        all.addProduced(batches, failed, sizeBytes);
    }

    @Override
    public void onFetched(String topic, int partitions, long sizeBytes) {
        Counts counts = of(topic);
        counts.fetches.add(partitions);
        counts.bytesOut.add(sizeBytes);
        all.fetches.add(partitions);
        all.bytesOut.add(sizeBytes);
    }

    @Override
    public void onFetchFailed(String topic) {
        Counts counts = byTopic.getOrDefault(topic, others);
        counts.fetches.increment();
        counts.failedFetches.increment();
        all.fetches.increment();
        all.failedFetches.increment();
    }

    long bytesIn() {
        return all.bytesIn.sum();
    }

    long bytesOut() {
        return all.bytesOut.sum();
    }

    /// Starts the series of these topics at 0, so that a rate includes their first records. Reports those without room.
    void expect(MetricFamilies families, Collection<String> topics) {
        topics.forEach(this::of);
        families.omit(
                "topics",
                topics.stream().filter(topic -> !byTopic.containsKey(topic)).count());
    }

    /// Topics that are not `here` have no series. Their counts are dropped only if the next scrape does not find them
    /// either, because a topic that was just created may already have traffic.
    void collect(MetricFamilies families, Predicate<String> here) {
        Map<String, Counts> present = new HashMap<>();
        byTopic.forEach((topic, counts) -> {
            counts.absences = here.test(topic) ? 0 : counts.absences + 1;
            if (counts.absences == 0) present.put(topic, counts);
        });
        byTopic.values().removeIf(counts -> counts.absences > 1);
        for (Counter counter : Counter.values()) {
            Family family = families.counter(PREFIX + counter.suffix, counter.help, "topic");
            family.add(all.sum(counter));
            present.forEach((topic, counts) -> family.add(counts.sum(counter), topic));
        }
    }
}
