package io.chronik.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.security.SecurityFeature;
import io.chronik.server.TestCluster;
import io.chronik.server.feature.Features;
import io.chronik.server.feature.ServiceFeature;
import io.chronik.sql.message.SqlClient;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.message.SqlStats;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DisabledSqlTest {
    @Test
    void otherNodesStillQueryAndCopyItsPartitions(@TempDir Path directory) throws Exception {
        // Long timeouts, because other tests load the machine.
        try (TestCluster cluster = new TestCluster(
                directory,
                2,
                "chronik.sql.parquet.settle.ms=100",
                "chronik.sql.nice=0",
                "broker.session.timeout.ms=9000",
                "controller.quorum.fetch.timeout.ms=4000")) {
            // Given
            SqlFeature failed = new SqlFeature();
            cluster.stop(2);
            cluster.start(2, Features.of(List.of(new SecurityFeature(), new ServiceFeature(failed))));
            failed.guard().disable("a fault of this test");

            // When
            cluster.createTopic(
                    new NewTopic("t", Map.of(0, List.of(2))).configs(Map.of("chronik.sql.parquet.enable", "true")));
            try (var producer = cluster.producer(Map.of("enable.idempotence", false))) {
                producer.send(new ProducerRecord<>("t", "{\"drink\": \"tea\"}")).get();
            }

            // Then
            TestCluster.eventually(
                    () -> assertThat(findTea(cluster).parquetRecords()).isOne());
        }
    }

    private static SqlStats findTea(TestCluster cluster) {
        List<String> rows = new ArrayList<>();
        try (SqlClient client = new SqlClient(cluster.properties(1));
                SqlClient.Result result =
                        client.query(SqlQuery.of("select drink from t where _timestamp > now() - interval 1 hour"))) {
            SqlPage page;
            do {
                page = result.next();
                assertThat(page.error()).isEmpty();
                page.rowStream().forEach(row -> rows.add(String.valueOf(row.getFirst())));
            } while (!page.isLast());
            assertThat(rows).containsExactly("tea");
            return page.stats();
        }
    }
}
