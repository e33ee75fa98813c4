package io.chronik.cli.restore;

import static io.chronik.admin.AdminResults.await;
import static io.chronik.cli.restore.LocalNode.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PromotedQueueTest {
    @Test
    void delayedJobsOutlastRetentionUntilTheirGroupHasMovedToo(@TempDir Path directory) {
        try (LocalNode source = new LocalNode(directory.resolve("source"));
                LocalNode target = new LocalNode(directory.resolve("target"))) {
            // Given
            source.createTopic("jobs", Map.of());
            var job = new ProducerRecord<String, String>("jobs", "remind");
            job.headers()
                    .add(
                            "chronik.due",
                            Long.toString(System.currentTimeMillis() + 3_600_000)
                                    .getBytes(UTF_8));
            await(source.producer(Map.of()).send(job));
            target.output("group config workers -c chronik.share.delay.enable=true");
            target.output(
                    "link create old --source " + source.properties(Map.of()).get("bootstrap.servers"));

            // When
            target.output("link promote old --wait 60s");
            target.output("topic alter jobs -c retention.ms=1");

            // Then
            eventually(() -> assertThat(target.output("topic describe jobs"))
                    .containsPattern("delayed_jobs +workers +0 +[1-9]\\d* B +[1-9]"));
            assertThat(target.read("jobs")).containsExactly("0=remind");
        }
    }
}
