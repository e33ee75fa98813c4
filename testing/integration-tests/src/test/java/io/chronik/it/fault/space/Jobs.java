package io.chronik.it.fault.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;

/// A queue, which must deliver every job, and copy each rejected one to its dead letters.
final class Jobs implements Workload {
    private static final String NAME = "jobs";
    private static final String LETTERS = "dlq.jobs";

    private final Site site;
    private final KafkaProducer<String, String> producer;
    private final Set<String> rejected = new HashSet<>();

    Jobs(Site site) {
        this.site = site;
        site.create(NAME, Map.of());
        site.create(LETTERS, Map.of("errors.deadletterqueue.group.enable", "true"));
        site.configureGroups(
                List.of(NAME),
                Map.of("share.auto.offset.reset", "earliest", "errors.deadletterqueue.topic.name", LETTERS));
        producer = Site.producer(site.cluster());
    }

    @Override
    public void round() {
        String bad = "bad-" + rejected.size();
        Set<String> waiting = new HashSet<>(List.of("good-" + rejected.size(), bad));
        for (String job : waiting) Clients.get(producer.send(new ProducerRecord<>(NAME, job)));
        rejected.add(bad);
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                site.cluster().bootstrap(),
                "group.id",
                NAME,
                "share.acknowledgement.mode",
                "explicit",
                "fetch.max.wait.ms",
                100);
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
                var reader = Site.reader(site.cluster())) {
            worker.subscribe(List.of(NAME));
            // A job comes again if its acknowledgement has failed.
            site.await("the jobs and their dead letters").untilAsserted(() -> {
                for (var job : worker.poll(Duration.ofMillis(200))) {
                    worker.acknowledge(
                            job, rejected.contains(job.value()) ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);
                    waiting.remove(job.value());
                }
                var _ = worker.commitSync();
                assertThat(waiting).isEmpty();
                Set<String> letters = new HashSet<>();
                Clients.readAll(reader, LETTERS, letter -> letters.add(letter.value()));
                assertThat(letters).isEqualTo(rejected);
            });
        }
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
