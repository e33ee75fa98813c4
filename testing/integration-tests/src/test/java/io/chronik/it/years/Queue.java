package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringDeserializer;

/// A member of a share group that stays subscribed. It gets each job, and none again after it has acknowledged it.
final class Queue implements Workload {
    private static final String NAME = "shop-jobs";

    private final Records records;
    private final KafkaProducer<String, String> producer;
    private final KafkaShareConsumer<String, String> worker;

    Queue(Site site) {
        records = new Records(site, NAME, Map.of());
        site.chronik("group config " + NAME + " -c share.auto.offset.reset=earliest");
        producer = Clients.producer(site, "linger.ms", 0);
        Map<String, Object> settings = new HashMap<>(site.clientSettings());
        settings.putAll(Map.of("bootstrap.servers", site.bootstrap(), "group.id", NAME));
        worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of(NAME));
    }

    @Override
    public void work() {
        Set<Records.Entry> waiting = new HashSet<>(records.append(producer, 5));
        Site.await("the jobs").ignoreNoExceptions().until(() -> {
            List<Records.Entry> jobs = new ArrayList<>();
            worker.poll(Duration.ofMillis(100)).forEach(job -> jobs.add(Records.Entry.of(job)));
            assertThat(jobs).as("the delivered jobs").isSubsetOf(waiting);
            // The jobs come again if their session has ended meanwhile.
            if (worker.commitSync().values().stream().allMatch(Optional::isEmpty)) jobs.forEach(waiting::remove);
            return waiting.isEmpty();
        });
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        worker.close(Duration.ofSeconds(1));
        records.close();
    }
}
