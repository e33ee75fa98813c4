package io.chronik.it.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/// A share group on a row's topic. It either rejects every fourth job once, or honours due times.
final class Queue {
    private final Row row;
    private final String group;
    private final boolean delays;

    /// A topic with another id has its own jobs, even if they are copies.
    private Uuid topicId = Uuid.ZERO_UUID;

    private final Set<Long> finished = new HashSet<>();
    private final Set<Long> everRejected = new HashSet<>();
    private final Set<Long> dead = new TreeSet<>();

    Queue(Row row, String group, boolean delays) {
        this.row = row;
        this.group = group;
        this.delays = delays;
    }

    String name() {
        return group;
    }

    void configure() {
        Map<String, String> configs =
                new HashMap<>(Map.of("share.auto.offset.reset", "earliest", "share.isolation.level", "read_committed"));
        if (delays) configs.put("chronik.share.delay.enable", "true");
        else configs.put("errors.deadletterqueue.topic.name", row.deadLetters());
        row.site().configure(ConfigResource.Type.GROUP, group, configs);
    }

    void resetToStart() {
        row.site().chronik("group reset " + group + " --to start");
        finished.clear();
    }

    /// A new group of that name gets every job, but no dead letter again.
    void delete() {
        row.site().chronik("group delete " + group);
        forgetFrom(0);
        configure();
    }

    /// The jobs from this one on must come again.
    void forgetFrom(long serial) {
        finished.removeIf(each -> each >= serial);
    }

    /// Gives up the delayed jobs, which ends their hold.
    void resetToEnd() {
        row.site().chronik("group reset " + group + " --to end");
        finished.addAll(row.writer().committed());
    }

    /// Each unfinished job that is due must come, and no other.
    void work() {
        if (!topicId.equals(row.topicId())) finished.clear();
        topicId = row.topicId();
        receive(Entry.serials(
                unfinished().filter(job -> !(delays && job.isDelayed())).toList()));
    }

    private Stream<Entry> unfinished() {
        return row.entries().stream().filter(job -> !finished.contains(job.serial()));
    }

    /// The jobs that were rejected since the last redrive must come back, and no other.
    void redrive() {
        List<Long> expected = List.copyOf(dead);
        dead.clear();
        Site.await("the dead letters")
                .untilAsserted(
                        () -> assertThat(Entry.serials(Entry.scan(row.site().cluster(), row.deadLetters())))
                                .containsAll(expected));
        List<JsonNode> steps = new ArrayList<>();
        for (String cursor = ""; steps.isEmpty() || !cursor.isEmpty(); ) {
            String more = cursor.isEmpty() ? "" : ", \"cursor\": \"" + cursor + "\"";
            steps.add(row.site()
                    .http()
                    .send("POST", "/v1/redrive", "{\"group\": \"" + group + "\"" + more + "}")
                    .ok());
            cursor = steps.getLast().path("cursor").asText("");
        }
        assertThat(steps.stream()
                        .mapToInt(step -> step.at("/counts/redriven").asInt())
                        .sum())
                .as("the redrive of %s: %s", expected, steps)
                .isEqualTo(expected.size());
        receive(expected);
    }

    /// Each partition must be held from its first delayed job on.
    void compareHolds() {
        work();
        List<Entry> delayed = unfinished().toList();
        Site.await("the holds").untilAsserted(() -> {
            // A worker that expects no job can leave before its group has taken up a recreated topic.
            if (delayedCount() < 0) work();
            JsonNode holds = row.site()
                    .http()
                    .get("/v1/topics/" + row.topic() + "/holds")
                    .ok()
                    .path("holds");
            for (Entry job : delayed)
                assertThat(holds)
                        .as("the holds for %s", job)
                        .anyMatch(hold -> hold.path("holder").asText().equals(group)
                                && hold.path("partition").asInt() == job.partition()
                                && hold.path("fromOffset").asLong() <= job.offset());
            assertThat(delayedCount()).as("the delayed jobs").isEqualTo(delayed.size());
        });
    }

    /// -1 if the group has no partition.
    private int delayedCount() {
        return row.site()
                .http()
                .get("/v1/groups/" + group + "/queue")
                .ok()
                .findPath("delayed")
                .asInt(-1);
    }

    private void receive(List<Long> expected) {
        Set<Long> waiting = new TreeSet<>(expected);
        Set<Long> unconfirmed = new HashSet<>();
        List<Long> unexpected = new ArrayList<>();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                row.site().cluster().bootstrap(),
                "group.id",
                group,
                "client.id",
                group,
                "share.acknowledgement.mode",
                "explicit",
                "enable.metrics.push",
                false,
                "metric.reporters",
                "",
                "fetch.max.wait.ms",
                200);
        try (var worker =
                new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            worker.subscribe(List.of(row.topic()));
            Site.await("the jobs").pollInterval(Duration.ofMillis(1)).untilAsserted(() -> {
                List<Long> received = poll(worker);
                for (long serial : received)
                    if (!waiting.remove(serial) && !unconfirmed.remove(serial)) unexpected.add(serial);
                if (worker.commitSync().values().stream().anyMatch(Optional::isPresent)) {
                    unconfirmed.addAll(received);
                    // Such a job may be dead or not, so the redrive could not be judged.
                    received.forEach(serial -> Check.require(() -> assertThat(dead)
                            .as("rejections that were not confirmed")
                            .doesNotContain(serial)));
                }
                assertThat(waiting).as("the jobs that were not delivered").isEmpty();
            });
            row.throttling().note(group, worker.metrics());
        }
        assertThat(unexpected).as("the jobs that were finished, or not due").isEmpty();
    }

    private List<Long> poll(KafkaShareConsumer<byte[], byte[]> worker) {
        List<Long> serials = new ArrayList<>();
        for (var record : worker.poll(Duration.ofMillis(300))) {
            long serial = Entry.of(record).serial();
            boolean fails = !delays && serial % Writer.FEW == 0 && everRejected.add(serial);
            worker.acknowledge(record, fails ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);
            if (fails) dead.add(serial);
            finished.add(serial);
            serials.add(serial);
        }
        return serials;
    }
}
