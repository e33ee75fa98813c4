package io.chronik.queues.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.base.SchemaBinding;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSource;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.server.api.configs.DeadLetterOwner;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeDestinationsTest {
    private static final TopicIdPartition SOURCE = new TopicIdPartition(new Uuid(1, 1), 5, "dlq.source");
    private static final ConfigResource GROUP = new ConfigResource(ConfigResource.Type.GROUP, "workers");
    private static final String COPY = "errors.deadletterqueue.copy.record.enable";

    private ClusterImage image = ClusterImage.EMPTY
            .apply(topic("dlq.jobs", 2, Map.of(Destination.ENABLE, "true", "max.message.bytes", "5000")))
            .apply(topic("dlq.plain", 3, Map.of()));

    /// Allows what the name of its user lists, such as `User:WRITE dlq.jobs`.
    private record Listed(KafkaPrincipal principal) implements ClientPermissions {
        @Override
        public boolean authorize(ResourcePermission requested) {
            return isAllowed(requested);
        }

        @Override
        public boolean isAllowed(ResourcePermission requested) {
            return principal.getName().contains(requested.permission().operation() + " " + requested.name());
        }

        @Override
        public boolean isAllowedOnAny(ResourceType type, AclOperation operation) {
            return false;
        }
    }

    @Test
    void thePartitionIsTheSourcesModuloTheCountAndRecordsAreCopiedUnlessThatIsOff() {
        TopicIdPartition second = new TopicIdPartition(new Uuid(2, 2), 1, "dlq.jobs");

        set(GROUP, DeadLetter.TOPIC_SETTING, "dlq.jobs");
        assertThat(destination()).isEqualTo(new Destination.Ready(second, true, 5_000, false, Optional.empty()));

        set(GROUP, COPY, "false");
        assertThat(destination()).isEqualTo(new Destination.Ready(second, false, 5_000, false, Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource({
        "dlq.missing, chronik topic create dlq.missing",
        "dlq.plain, chronik topic alter dlq.plain",
        "dlq.source, records come from",
        "failures, does not start with 'dlq.'",
        "__consumer_offsets, internal name",
        "dlq.a b, invalid"
    })
    void anUnusableTopicIsNamedWithItsFix(String topic, String reason) {
        set(GROUP, DeadLetter.TOPIC_SETTING, topic);

        assertThat(((Destination.Unusable) destination()).reason()).contains(reason);
    }

    @Test
    void aMirrorIsUnusableUntilItIsPromoted() {
        set(GROUP, DeadLetter.TOPIC_SETTING, "dlq.jobs");
        LinkSource source = LinkSource.of("kafka:9092", "source", Map.of());
        Link link = new Link("east", Uuid.ONE_UUID, source, List.of(), List.of(), 0, Set.of(), Link.State.ACTIVE);
        image = image.apply(new LinkCommand.SetLink(link));
        Mirror mirror = new Mirror(new Uuid(2, 2), "dlq.jobs", "east", Uuid.ZERO_UUID, new MirrorState.Mirroring());

        image = image.apply(new LinkCommand.SetMirror(mirror));
        assertThat(((Destination.Unusable) destination()).reason()).contains("read-only mirror");

        image = image.apply(new LinkCommand.SetMirror(
                mirror.with(new MirrorState.Promoted(0, false, List.of(), Optional.empty()))));
        assertThat(destination()).isInstanceOf(Destination.Ready.class);
    }

    @Test
    void theClusterDecidesAboutThePrefixAndAboutCreation() {
        set(GROUP, DeadLetter.TOPIC_SETTING, "failures");
        set(ClusterImage.ALL_NODES, "errors.deadletterqueue.topic.name.prefix", "");
        set(ClusterImage.ALL_NODES, "errors.deadletterqueue.auto.create.topics.enable", "true");

        assertThat(destination()).isEqualTo(new Destination.ToCreate("failures", Map.of()));
    }

    @Test
    void aCreatedTopicGetsTheSchemaContextOfItsSourceAndAnotherIsComparedWithIt() {
        Map<String, String> staged = Map.of(SchemaBinding.CONTEXT, ".staging");
        image = image.apply(topic(SOURCE.topic(), 4, staged));
        set(ClusterImage.ALL_NODES, "errors.deadletterqueue.auto.create.topics.enable", "true");

        set(GROUP, DeadLetter.TOPIC_SETTING, "dlq.new");
        assertThat(destination()).isEqualTo(new Destination.ToCreate("dlq.new", staged));

        set(GROUP, DeadLetter.TOPIC_SETTING, "dlq.jobs");
        assertThat(((Destination.Ready) destination()).otherContext()).contains(".staging");
        set(new ConfigResource(ConfigResource.Type.TOPIC, "dlq.jobs"), SchemaBinding.CONTEXT, "staging");
        assertThat(((Destination.Ready) destination()).otherContext()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "SASL_SSL ::1 User:WRITE dlq.jobs READ dlq.source, true, Ready",
        "SASL_SSL 10.0.0.1 User:WRITE dlq.jobs, true, READ on dlq.source",
        "SASL_SSL 10.0.0.1 User:WRITE dlq.jobs, false, Ready",
        "SASL_SSL 10.0.0.1 User:READ dlq.source, true, WRITE on it",
        "SASL_SSL ::1 Revoked:WRITE dlq.jobs READ dlq.source, true, who was then revoked",
        "nonsense, true, forbidden"
    })
    void recordsGoOnlyWhereTheUserWhoSetTheTopicCouldHaveCopiedThem(String owner, String copies, String expected) {
        set(GROUP, DeadLetter.TOPIC_SETTING, "dlq.jobs");
        set(GROUP, COPY, copies);
        set(GROUP, DeadLetterOwner.SETTING, owner);

        assertThat(destination()).asString().contains(expected);
    }

    private Destination destination() {
        return new NodeDestinations(() -> image, 1, Map.of(), caller -> new Listed(caller.principal()))
                .of(GROUP.name(), SOURCE);
    }

    private void set(ConfigResource resource, String name, String value) {
        image = image.apply(new Command.SetConfig(resource, new TreeMap<>(Map.of(name, value)), List.of()));
    }

    private static Command topic(String name, int id, Map<String, String> configs) {
        PartitionImage partition = PartitionImage.fresh(List.of(1), List.of(1));
        return new Command.CreateTopic(
                name, new Uuid(id, id), Collections.nCopies(2, partition), new TreeMap<>(configs));
    }
}
