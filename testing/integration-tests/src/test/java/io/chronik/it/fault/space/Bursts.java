package io.chronik.it.fault.space;

import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;

/// Appends so fast that the log preallocates its file, and writes late and with direct I/O.
final class Bursts implements Workload {
    private static final int APPENDS = 100;

    private final Site site;
    private final Acknowledged clicks;
    private final KafkaProducer<String, String> producer;

    Bursts(Site site) {
        this.site = site;
        clicks = new Acknowledged(site.create("clicks", Map.of("segment.ms", "2000")), false);
        producer = Site.producer(site.cluster(), "batch.size", 0);
    }

    @Override
    public void round() {
        clicks.deleteBefore(site, Math.max(0, clicks.endOffset() - APPENDS));
        IntStream.range(0, APPENDS)
                .mapToObj(index -> clicks.send(producer, "key", "click-" + (clicks.count() + index)))
                .toList()
                .forEach(Runnable::run);
        try (var reader = Site.reader(site.cluster())) {
            clicks.check(site, reader);
        }
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
