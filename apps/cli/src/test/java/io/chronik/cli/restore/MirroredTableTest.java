package io.chronik.cli.restore;

import static io.chronik.admin.AdminResults.await;
import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MirroredTableTest {
    @Test
    void aMirrorKeepsWhatItsSourceHasDeletedUntilItsTableHasIt(@TempDir Path directory) {
        try (LocalNode source = new LocalNode(directory.resolve("source"));
                LocalNode target = new LocalNode(
                        directory.resolve("target"),
                        "chronik.sql.nice=0",
                        "chronik.storage.url=file://" + directory.resolve("store"))) {
            // Given a table that an invalid name stops
            source.createTopic("orders", Map.of());
            send(source);
            target.output(
                    "link create old --source " + source.properties(Map.of()).get("bootstrap.servers"));
            eventually(() -> assertThat(target.read("orders")).hasSize(1));
            target.output("topic alter orders -c chronik.iceberg.enable=true -c chronik.iceberg.table.name=?");

            // When
            await(source.admin
                    .deleteRecords(Map.of(new TopicPartition("orders", 0), RecordsToDelete.beforeOffset(1)))
                    .all());
            send(source);

            // Then
            eventually(() -> assertThat(target.output("topic describe orders"))
                    .containsPattern("iceberg_table .* 0 +[1-9]\\d* B +[1-9]"));
            eventually(() -> assertThat(target.read("orders")).containsExactly("0={}", "1={}"));
            target.output("link verify old");
            target.output("topic alter orders -c chronik.iceberg.table.name=orders");
            eventually(() -> assertThat(target.output("iceberg status")).containsPattern("active +2 "));
            eventually(() -> assertThat(target.read("orders")).containsExactly("1={}"));
        }
    }

    private static void send(LocalNode node) {
        await(node.producer(Map.of()).send(new ProducerRecord<>("orders", "{}")));
    }
}
