package io.chronik.it.link;

import static io.chronik.it.link.TopicContents.COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Clients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.core.ThrowingRunnable;

/// Uses the features beside a drill's job. The payroll is tiered, validated by a schema, searched, queried, and has
/// an Iceberg table. The jobs are a queue with dead letters.
final class Features {
    static final String TOPICS = "jobs dlq.jobs";
    static final String WORKERS = "workers";
    private static final int ROWS_PER_USE = 3;

    private final Set<String> waitingJobs = new HashSet<>();
    private final Set<String> rejectedJobs = new HashSet<>();
    private int uses;

    void enable(SecuredCluster cluster) {
        cluster.chronik("schema register payroll-value " + schema(cluster));
        cluster.chronik("topic alter payroll -c chronik.value.schema.validation=payload -c chronik.search.enable=true"
                + " -c chronik.iceberg.enable=true -c remote.storage.enable=true -c local.retention.ms=1000"
                + " -c segment.ms=1000");
        cluster.chronik("topic create jobs -p 1");
        cluster.chronik("topic create dlq.jobs -p 1 -c errors.deadletterqueue.group.enable=true");
        cluster.chronik("group config workers -c errors.deadletterqueue.topic.name=dlq.jobs");
        cluster.chronik("group reset workers --share --to start -t jobs");
    }

    /// Checks that each feature has all that earlier calls have added, and that it takes more.
    void use(SecuredCluster cluster, String step) throws IOException {
        uses++;
        cluster.chronik("topic alter payroll -c chronik.iceberg.commit.interval.ms=1000");
        pay(cluster, step);
        assertPayroll(cluster, step);
        work(cluster, step);
    }

    /// With a new version of the schema, so that each cluster registers one that the others need.
    private void pay(SecuredCluster cluster, String step) {
        cluster.chronik("schema register payroll-value " + schema(cluster));
        String rows = "{\"note\": \"paid\", \"amount\": %d}\n".formatted(uses).repeat(ROWS_PER_USE);
        cluster.chronik("produce payroll --schema -f " + cluster.write("rows", rows));
        assertThat(cluster.commands()
                        .run("produce payroll -f " + cluster.write("rows", "not Avro\n"))
                        .err())
                .as("the response to an invalid record %s", step)
                .contains("INVALID_RECORD");
    }

    private Path schema(SecuredCluster cluster) {
        String added = IntStream.range(0, uses)
                .mapToObj(", {\"name\": \"extra%d\", \"type\": \"int\", \"default\": 0}"::formatted)
                .collect(Collectors.joining());
        return cluster.write("payroll.avsc", """
                {"type": "record", "name": "Pay", "fields": [
                    {"name": "note", "type": "string"}, {"name": "amount", "type": "int"}%s]}
                """.formatted(added));
    }

    private void assertPayroll(SecuredCluster cluster, String step) throws IOException {
        int rows = uses * ROWS_PER_USE;
        Path result = cluster.files().resolve("result.csv");
        cluster.chronik("sql -O " + result + " SELECT\tcount(amount),sum(amount)\tFROM\tpayroll");
        assertThat(Files.readAllLines(result)).as("the query %s", step).endsWith(rows + "," + rows * (uses + 1) / 2);
        await("the search hits " + step, () -> {
            JsonNode found = cluster.commands().json("search payroll paid");
            assertThat(found.at("/hits/total/value").asInt()).as("%s", found).isEqualTo(rows);
        });
        await("the table's rows " + step, () -> {
            JsonNode status = cluster.commands().json("iceberg status");
            assertThat(status.findPath("rows").asInt()).as("%s", status).isEqualTo(rows);
            assertThat(status.findPath("state").asText()).as("%s", status).isEqualTo("active");
        });
        TopicPartition payroll = new TopicPartition(Staff.PAYROLL, 0);
        try (Admin admin = Clients.admin(cluster)) {
            await("the tiered records " + step, () -> {
                var tiered = admin.listOffsets(Map.of(payroll, OffsetSpec.latestTiered()));
                assertThat(Clients.get(tiered.partitionResult(payroll)).offset())
                        .isEqualTo(rows - 1);
            });
        }
    }

    /// Does the jobs that have waited since the last call, rejects a new one, and leaves another waiting.
    private void work(SecuredCluster cluster, String step) {
        rejectedJobs.add(addJob(cluster, "bad"));
        Map<String, Object> settings = new HashMap<>(cluster.clientSettings());
        settings.putAll(Map.of(
                "bootstrap.servers",
                cluster.bootstrap(),
                "group.id",
                WORKERS,
                "share.acknowledgement.mode",
                "explicit"));
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of("jobs"));
            ClusterProcess.await("the jobs " + step).pollInSameThread().untilAsserted(() -> {
                for (ConsumerRecord<String, String> job : worker.poll(Duration.ofMillis(500))) {
                    boolean isBad = rejectedJobs.contains(job.value());
                    worker.acknowledge(job, isBad ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);
                    waitingJobs.remove(job.value());
                }
                worker.commitSync();
                assertThat(waitingJobs).isEmpty();
            });
        }
        await(
                "the dead letters " + step,
                () -> assertThat(TopicContents.read(cluster, "dlq.jobs", COMMITTED)
                                .values())
                        .hasSameElementsAs(rejectedJobs));
        addJob(cluster, "good");
    }

    private String addJob(SecuredCluster cluster, String kind) {
        String job = kind + " job " + uses;
        cluster.chronik("produce jobs -f " + cluster.write("job", job + "\n"));
        waitingJobs.add(job);
        return job;
    }

    private static void await(String what, ThrowingRunnable assertion) {
        ClusterProcess.await(what).pollInterval(Duration.ofMillis(500)).untilAsserted(assertion);
    }
}
