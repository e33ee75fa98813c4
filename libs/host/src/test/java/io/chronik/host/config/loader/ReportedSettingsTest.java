package io.chronik.host.config.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.validation.DynamicConfigValidator;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.ConfigChange;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A setting that works with Kafka does not stop a node, and one without effect is reported.
class ReportedSettingsTest {
    private static final String LISTENERS = "listeners=PLAINTEXT://127.0.0.1:9092,SASL_PLAINTEXT://127.0.0.1:9094";

    private final KafkaConfigCatalog catalog = new KafkaConfigCatalog();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        producer.id.expiration.check.interval.ms=1         | schedules this work by itself
        unstable.api.versions.enable=true                  | only released versions
        early.start.listeners=PLAINTEXT                    | once the ACLs are loaded
        zookeeper.set.acl=true                             | needs no ZooKeeper
        advertised.host.name=kafka                         | advertised.listeners replaces it
        port=9092                                          | listeners replaces it
        confluent.license.topic.replication.factor=1       | Confluent Platform
        rlmm.config.remote.log.metadata.topic.min.isr=1    | set chronik.storage.url
        cruise.control.metrics.topic.auto.create=true      | no metrics reporters
        max.request.size=5                                 | a property of clients
        chronik.node.drain=true                            | only as a dynamic setting
        listener.name.plaintxt.max.connections=5           | no listener named plaintxt
        listener.name.controller.max.connections=5         | only to client listeners
        listener.name.plaintext.plain.max.connections=5    | write listener.name.plaintext.max.connections
        listener.name.plaintext.num.network.threads=5      | cannot be set for a single listener
        listener.name.sasl.plaintext.max.connections=5     | KAFKA_LISTENER_NAME_SASL__PLAINTEXT_MAX_CONNECTIONS
        """)
    void aSettingWithoutEffectIsNamedWithTheReason(String setting, String reason) {
        assertThat(load(Map.of(), LISTENERS, "advertised.listeners=PLAINTEXT://a:1", setting)
                        .notices())
                .singleElement()
                .asString()
                .startsWith(setting.substring(0, setting.indexOf('=')) + " is ignored: ")
                .contains(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        KAFKA_PRODUCER_ID_EXPIRATION_CHECK_INTERVAL_MS | producer.id.expiration.check.interval.ms is ignored
        KAFKA_CFG_MAX_PARTITION_FETCH_BYTES            | not of brokers (KAFKA_CFG_MAX_PARTITION_FETCH_BYTES)
        KAFKA_CLIENT_USERS                             | Bitnami's image
        KAFKA_MAX_MESSAGE_BYTES                        | did you mean message.max.bytes?
        """)
    void soIsAVariable(String variable, String notice) {
        assertThat(load(Map.of(variable, "5")).notices())
                .singleElement()
                .asString()
                .contains(notice);
    }

    @Test
    void twoVariablesThatDisagreeAreReported() {
        assertThat(load(Map.of("KAFKA_BROKER_ID", "2", "KAFKA_NODE_ID", "3")).notices())
                .containsExactly("node.id is set twice: KAFKA_NODE_ID overrides KAFKA_BROKER_ID");
    }

    @Test
    void anInternalSettingIsDescribedOnlyWhereItIsSet() {
        Map<String, String> set = Map.of("log.initial.task.delay.ms", "5");
        assertThat(new EffectiveConfig(catalog, ClusterImage.EMPTY, 1, set).node())
                .extracting(setting -> setting.key().name())
                .contains("log.initial.task.delay.ms")
                .doesNotContain("server.max.startup.time.ms")
                .isSorted();
    }

    /// These were noticed only after the node had written its data directory, or at the first topic.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        offsets.topic.compression.codec=9         | must be between 0 and 4
        controller.quorum.fetch.timeout.ms=300    | must be more than chronik.metadata.fetch.wait.ms
        log.roll.ms=0                             | must be at least 1
        """)
    void aValueThatWouldFailLaterIsRejectedAtOnce(String setting, String problem) {
        assertThatThrownBy(() -> load(Map.of(), setting))
                .isInstanceOf(ConfigProblem.class)
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource({"super.users, User:ann", "unclean.leader.election.enable, true"})
    void aDynamicSettingThatWouldHaveNoEffectOnOneNodeIsRejected(String name, String value) {
        DynamicConfigValidator check = new DynamicConfigValidator(catalog, load(Map.of()));
        List<ConfigChange> change = List.of(new ConfigChange(name, AlterConfigOp.OpType.SET, value));
        assertThat(check.problem(ClusterImage.EMPTY, ClusterImage.ALL_NODES, change, false))
                .isEmpty();
        assertThat(check.problem(
                        ClusterImage.EMPTY, new ConfigResource(ConfigResource.Type.BROKER, "1"), change, false))
                .hasValueSatisfying(error -> assertThat(error.message()).contains("--entity-default"));
    }

    private NodeConfig load(Map<String, String> environment, String... settings) {
        return new NodeConfigLoader(catalog).load(null, environment, List.of(settings), StartFlags.NONE);
    }
}
