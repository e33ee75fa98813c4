package io.chronik.it.limits;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.limits.Creator.Result;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Pages;
import io.chronik.it.node.TempDirs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/// A node on which every kind of object can be created, with a few objects that must keep working at the limits.
final class LimitedNode implements AutoCloseable {
    static final String PASSWORD = UUID.randomUUID().toString();

    private static final List<String> EXISTING = List.of("existing");

    private final NodeProcess process;
    private @Nullable Creator creator;
    private int sequence = 1;

    /// Not started yet.
    LimitedNode(NodeProcess process) {
        this.process = process.set("listeners", "SASL_PLAINTEXT://" + process.bootstrap())
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_admin=\"" + PASSWORD
                                + "\";")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("allow.everyone.if.no.acl.found", "true")
                .set("delegation.token.secret.key", PASSWORD)
                .set("group.initial.rebalance.delay.ms", "0")
                .set("group.consumer.max.session.timeout.ms", "1800000")
                .set("group.consumer.session.timeout.ms", "1800000");
    }

    NodeProcess process() {
        return process;
    }

    Creator creator() {
        return requireNonNull(creator);
    }

    /// Starts it for the first time, and creates the objects that must keep working.
    void start() {
        connect();
        assertOk(creator().topics(List.of(Creator.TOPIC), Creator.PARTITIONS));
        assertServes();
    }

    /// After kill -9, so that everything is recovered.
    void restart() {
        creator().close();
        process.kill();
        connect();
    }

    private void connect() {
        process.start();
        creator = new Creator(process.port());
    }

    /// An existing topic, producer, group and transactional id work, and the node describes all that it has.
    void assertServes() {
        Creator client = creator();
        assertOk(client.producer(0, sequence++, 1));
        assertThat(FetchResponse.recordsSize(
                        client.fetch(1).responses().getFirst().partitions().getFirst()))
                .isPositive();
        whenLoaded(() -> client.offsets(EXISTING, Creator.OFFSETS_OF_GROUP, ""));
        whenLoaded(() -> client.transactionalIds(EXISTING));
        whenLoaded(() -> List.of(Result.of(client.wire()
                .call(ApiKeys.LIST_GROUPS, 4, new ListGroupsRequestData(), ListGroupsResponseData.class)
                .errorCode())));
        assertOk(List.of(
                client.setConfig(ConfigResource.Type.TOPIC, Creator.TOPIC, "retention.ms", sequence + "000000000")));
        MetadataResponseData all = client.wire()
                .call(ApiKeys.METADATA, 12, new MetadataRequestData().setTopics(null), MetadataResponseData.class);
        assertThat(all.topics().find(Creator.TOPIC).partitions()).hasSize(Creator.PARTITIONS);
        assertThat(Pages.get(process.httpAddress(), "/readyz").statusCode()).isEqualTo(200);
    }

    private static void whenLoaded(Supplier<List<Result>> request) {
        assertOk(Awaitility.await()
                .pollDelay(Duration.ZERO)
                .until(
                        request::get,
                        results -> !(results.getFirst().error().exception() instanceof RetriableException)));
    }

    static void assertOk(List<Result> results) {
        assertThat(results).allMatch(result -> result.error() == Errors.NONE);
    }

    /// One scrape: the value of each series of `chronik_memory_*`.
    Map<String, Long> metrics() {
        return Pages.get(process.httpAddress(), "/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("chronik_memory_"))
                .collect(Collectors.toMap(line -> line.substring(0, line.lastIndexOf(' ')), line ->
                        (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1))));
    }

    /// The name of the series `chronik_memory_<name>` of a kind.
    static String series(String name, String kind) {
        return "chronik_memory_" + name + "{kind=\"" + kind + "\"}";
    }

    @Override
    public void close() {
        if (creator != null) creator.close();
        process.close();
        TempDirs.delete(process.directory());
    }
}
