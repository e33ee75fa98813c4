package io.chronik.search.child;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.ClusterSource;
import io.chronik.admin.scan.TopicSource;
import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.api.child.ChildAccess;
import io.chronik.api.child.ChildGroup;
import io.chronik.api.child.ChildLaunch;
import io.chronik.api.child.ChildProcess;
import io.chronik.api.client.Impersonation;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.wire.WireFormat;
import io.chronik.search.message.IndexStatus;
import io.chronik.search.message.SearchResponse;
import io.chronik.search.protocol.DiskRoom;
import io.chronik.search.protocol.IndexSpec;
import io.chronik.search.protocol.IndexingSettings;
import io.chronik.search.protocol.SearchCall;
import io.chronik.server.TestCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SearchChildTest {
    private static final String AVRO = """
            {"type":"record","name":"A","fields":[{"name":"word","type":"string"}]}""";
    private static final String PROTOBUF = "syntax = \"proto3\"; message P { string word = 1; }";

    @TempDir
    Path directory;

    @Test
    void committedRecordsAreFoundOnceAfterTheProcessWasKilled() throws Exception {
        try (var cluster = new TestCluster(directory, 1);
                var source = new ClusterSource(cluster.properties());
                var producer = producer(cluster)) {
            // Given plain, Avro, Protobuf and aborted records
            cluster.createTopic("t", 1, Map.of());
            producer.initTransactions();
            producer.beginTransaction();
            var _ = producer.send(record(0, "{\"word\":\"deleted\"}".getBytes(StandardCharsets.UTF_8)));
            var _ = producer.send(record(0, encode(source, SchemaType.AVRO, AVRO, "avro")));
            var _ = producer.send(record(0, encode(source, SchemaType.PROTOBUF, PROTOBUF, "protobuf")));
            var _ = producer.send(record(0, new byte[] {0, 0, 0, 9, 9, 1}));
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(record(0, "aborted".getBytes(StandardCharsets.UTF_8))).get();
            producer.abortTransaction();
            var access = ChildAccess.of(cluster.context(1).cluster().client(), Impersonation.OF_NODE);
            var spec = new IndexSpec(
                    "t", source.find("t").orElseThrow().id(), false, "standard", List.of(), Optional.empty());
            var assign = new SearchCall.Assign(
                    access, new IndexingSettings(1, 1 << 20, Optional.empty()), List.of(spec), DiskRoom.UNLIMITED);
            try (var child = start()) {
                awaitDocuments(child, assign, 4);
                child.kill("the test killed it");
            }

            // When
            cluster.admin()
                    .createPartitions(Map.of("t", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            cluster.admin()
                    .deleteRecords(Map.of(new TopicPartition("t", 0), RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
            try (var child = start();
                    var plain = cluster.producer(Map.of())) {
                awaitDocuments(child, assign, 3);
                plain.send(new ProducerRecord<>("t", 1, null, "{\"word\":\"later\"}"))
                        .get();

                // Then
                assertThat(awaitDocuments(child, assign, 4).undecodableRecords())
                        .isEqualTo(1);
                var search = new SearchCall.Search(
                        access,
                        true,
                        List.of("t"),
                        "{\"query\":{\"match\":{\"word\":\"deleted avro protobuf later\"}}}");
                assertThat(((SearchResponse.Reply) child.send(search).get()).json())
                        .containsOnlyOnce("avro")
                        .containsOnlyOnce("protobuf")
                        .containsOnlyOnce("later")
                        .doesNotContain("deleted");
            }
        }
    }

    private ChildProcess<SearchCall, SearchResponse> start() {
        Path home = directory.resolve("search");
        var launch = new ChildLaunch(
                "search",
                SearchChild.class.getName(),
                128 << 20,
                0,
                List.of("-XX:TieredStopAtLevel=1"),
                List.of(home.toString(), home.toString()),
                home);
        return new ChildGroup(home, new FeatureGuard("search")).start(launch, SearchCall.PROTOCOL);
    }

    private static IndexStatus awaitDocuments(
            ChildProcess<SearchCall, SearchResponse> child, SearchCall.Assign assign, long count) {
        eventually(() -> assertThat(status(child, assign))
                .extracting(IndexStatus::state, IndexStatus::documents, IndexStatus::lagOffsets)
                .containsExactly(IndexStatus.State.READY, count, 0L));
        return status(child, assign);
    }

    private static IndexStatus status(ChildProcess<SearchCall, SearchResponse> child, SearchCall.Assign assign) {
        return ((SearchResponse.Assigned) child.send(assign).join()).indexes().getFirst();
    }

    private static KafkaProducer<byte[], byte[]> producer(TestCluster cluster) {
        Map<String, Object> properties = cluster.properties();
        properties.put("transactional.id", "test");
        return new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static ProducerRecord<byte[], byte[]> record(int partition, byte[] value) {
        return new ProducerRecord<>("t", partition, null, value);
    }

    private static byte[] encode(TopicSource source, SchemaType type, String text, String word)
            throws InvalidPayloadException {
        var schema = SchemaDefinition.of(type, text, List.of());
        int id = source.registry().register(word, schema, false).id();
        byte[] payload = source.registry().parse(schema).codec(List.of(0)).fromJson("{\"word\":\"" + word + "\"}");
        return WireFormat.withPrefix(id, type, List.of(0), payload);
    }
}
