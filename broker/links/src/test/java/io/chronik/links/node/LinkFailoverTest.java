package io.chronik.links.node;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.LinkSpec;
import io.chronik.admin.link.Promotion;
import io.chronik.links.control.LinkChange;
import io.chronik.links.control.LinkChanges;
import io.chronik.links.secret.LinkKeyFiles;
import io.chronik.links.secret.SealedProperties;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.protocol.AdminResults;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.server.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A link in a cluster of three nodes, which loses first its controller and then its source.
@Tag("slow")
class LinkFailoverTest {
    @Test
    void theNextControllerTakesOverAndAForcedPromotionNeedsNoSource(@TempDir Path directory) throws IOException {
        try (LocalCluster source = new LocalCluster(directory.resolve("source"), 1);
                LocalCluster target = new LocalCluster(directory.resolve("target"), 3)) {
            // Given a link that was created through a node that is not the controller
            eventually(() -> assertThat(target.admin
                            .describeMetadataQuorum()
                            .quorumInfo()
                            .get()
                            .voters())
                    .hasSize(3));
            source.createTopic("early", 1, Map.of());
            source.produce("early", 3);
            Node controller = target.nodes().stream()
                    .filter(LinkFailoverTest::isController)
                    .findFirst()
                    .orElseThrow();
            Node other = target.nodes().stream()
                    .filter(node -> !node.equals(controller))
                    .findFirst()
                    .orElseThrow();
            try (LinkClient links = new LinkClient(Map.of("bootstrap.servers", LocalCluster.address(other)))) {
                links.create("dr", LinkSpec.of(source.address(), Map.of("client.id", "needs-the-key")));
                Path keys = LinkKeyFiles.of(other.context().cluster()).directory();
                Path key = keys.resolve(SealedProperties.of(other.context()
                                        .image()
                                        .links()
                                        .link("dr")
                                        .orElseThrow())
                                .orElseThrow()
                                .keyId()
                        + ".key");
                String intact = Files.readString(key);
                Files.writeString(key, "damaged");
                eventually(() -> assertThat(key).hasContent(intact));
                assertThatThrownBy(() -> links.pause("dr", List.of("typo"))).hasMessageContaining("matches 'typo'");
                eventually(() -> assertThat(target.endOffset("early")).isEqualTo(3));

                replicateEverywhere(target, "early");
                source.commit("rewound", "early", new OffsetAndMetadata(3));
                eventually(
                        () -> assertThat(target.committed("rewound", "early")).isEqualTo(new OffsetAndMetadata(3)));

                // When
                links.pause("dr", List.of());
                target.stop(controller);
                source.commit("rewound", "early", new OffsetAndMetadata(1));
                eventually(() -> links.resume("dr", List.of()));
                source.createTopic("late", 1, Map.of());
                source.produce("late", 5);
                source.commit("group", "late", new OffsetAndMetadata(4));

                // Then
                eventually(() -> assertThat(target.committed("group", "late")).isEqualTo(new OffsetAndMetadata(4)));
                eventually(() -> assertThat(target.endOffset("late")).isEqualTo(5));
                eventually(
                        () -> assertThat(target.committed("rewound", "early")).isEqualTo(new OffsetAndMetadata(1)));
                aPromotionThatWouldLoseRecordsIsTakenBack(source, target);

                source.stop(source.nodes().getFirst());
                Promotion forced = links.promote("dr", List.of("late"), true);
                assertThat(forced.promoted().getFirst().partitions())
                        .containsExactly(
                                new Promotion.Partition(0, 5, Optional.empty(), Optional.empty(), Optional.of(0L), 0));
                assertThat(target.produce("late", 1)).isEqualTo(5);
            }
        }
    }

    /// A mirror has its source's single replica, which may be on the node that is stopped.
    private static void replicateEverywhere(LocalCluster cluster, String topic) {
        var replicas = Optional.of(new NewPartitionReassignment(List.of(1, 2, 3)));
        AdminResults.await(cluster.admin
                .alterPartitionReassignments(Map.of(new TopicPartition(topic, 0), replicas))
                .all());
        eventually(() -> assertThat(cluster.image()
                        .topic(topic)
                        .orElseThrow()
                        .partitions()
                        .getFirst()
                        .isr())
                .hasSize(3));
    }

    /// As if the node that began the promotion had died, and a producer had begun a transaction in the meantime.
    private static void aPromotionThatWouldLoseRecordsIsTakenBack(LocalCluster source, LocalCluster target) {
        source.createTopic("open", 1, Map.of());
        try (var producer = source.producer(Map.of("transactional.id", "open", "transaction.timeout.ms", 600_000))) {
            producer.initTransactions();
            producer.beginTransaction();
            AdminResults.await(producer.send(new ProducerRecord<>("open", "value")));
            eventually(() -> assertThat(target.endOffset("open")).isEqualTo(1));
            Uuid topicId = target.image().topic("open").orElseThrow().id();

            Node receiver = target.nodes().getFirst();
            LinkChanges.DECISION.await(
                    metadata(receiver), new LinkChange.BeginPromotion(List.of(topicId), false, Optional.empty()));

            eventually(() -> assertThat(target.image().links().mirror(topicId).map(Mirror::state))
                    .contains(new MirrorState.Mirroring()));
        }
    }

    private static boolean isController(Node node) {
        return metadata(node).controllerId() == node.context().cluster().nodeId();
    }

    private static MetadataService metadata(Node node) {
        return node.context().cluster().metadata();
    }
}
