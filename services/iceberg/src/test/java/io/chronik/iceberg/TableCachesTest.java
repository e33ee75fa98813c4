package io.chronik.iceberg;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.api.client.Impersonation;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.server.TestCluster;
import io.chronik.sql.copies.query.IcebergFiles;
import io.chronik.sql.engine.TestEngine;
import io.chronik.sql.message.SqlClient;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlQuery;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TableCachesTest {
    @Test
    void aNodeCachesATableFromTheFirstQueryUntilItsTopicIsDeleted(@TempDir Path directory) throws Exception {
        try (var cluster = new TestCluster(
                        directory,
                        1,
                        "chronik.sql.nice=0",
                        "chronik.storage.url=" + directory.resolve("store").toUri(),
                        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users=User:ANONYMOUS");
                var producer = cluster.producer(Map.of("transactional.id", "p"))) {
            cluster.createTopic(
                    "t", 2, Map.of(TableSettings.ENABLE, "true", "chronik.iceberg.commit.interval.ms", "200"));
            producer.initTransactions();
            for (int n : List.of(1, 10, 100, 1_000)) {
                producer.beginTransaction();
                for (int partition : List.of(0, 1))
                    producer.send(new ProducerRecord<>("t", partition, "k", "{\"n\":" + n + "}"))
                            .get();
                if (n == 10) producer.abortTransaction();
                else if (n < 1_000) producer.commitTransaction();
            }
            Path cache = directory.resolve("node-1").resolve(IcebergFiles.DIRECTORY);

            eventually(() -> assertThat(sumAndParquetRecords(cluster)).containsExactly("202", "4"));
            assertOthersAreDenied(cluster);
            cluster.admin().deleteTopics(List.of("t")).all().get();
            eventually(() -> assertThat(cache).isEmptyDirectory());
        }
    }

    private static void assertOthersAreDenied(TestCluster cluster) {
        var eve = new Impersonation(new KafkaPrincipal("User", "eve"), InetAddress.getLoopbackAddress(), "test");
        var request = new IcebergFiles.Request(
                cluster.context(1).image().topic("t").orElseThrow().id(), List.of());
        try (var client =
                new ExtensionClient(cluster.context(1).cluster().client().clientProperties(eve))) {
            assertThatThrownBy(() -> client.send(IcebergFiles.EXTENSION, request))
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
    }

    private static List<String> sumAndParquetRecords(TestCluster cluster) {
        try (var client = new SqlClient(cluster.properties());
                var query = client.query(SqlQuery.of("SELECT sum(n) FROM t"))) {
            List<SqlPage> pages = new ArrayList<>();
            do pages.add(query.next());
            while (!pages.getLast().isLast());
            return List.of(
                    new TestEngine.Result(pages).lines().getFirst(),
                    Long.toString(pages.getLast().stats().parquetRecords()));
        }
    }
}
