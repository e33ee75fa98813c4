package io.chronik.host.config.loader;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

/// Names that working Kafka deployments have although Kafka 4.4 does not define them: settings of older releases, of
/// plug-ins and distributions, and variables of container images. Kafka skips them. They are not misspelt, so a node
/// starts, and logs why each has no effect.
final class ForeignSettings {
    /// `names` are separated by spaces; `*` stands for any text.
    private record Family(Pattern names, String reason) {
        Family(String names, String reason) {
            this(Pattern.compile(names.replace(".", "\\.").replace("*", ".*").replace(' ', '|')), reason);
        }
    }

    private static final List<Family> FAMILIES = List.of(
            new Family("zookeeper.*", "Chronik needs no ZooKeeper"),
            new Family("host.name port", "listeners replaces it"),
            new Family("advertised.host.name advertised.port", "advertised.listeners replaces it"),
            new Family("delegation.token.master.key", "Kafka 4 calls it delegation.token.secret.key; rename it"),
            new Family(
                    "quota.producer.default quota.consumer.default",
                    "Kafka 3.0 removed it; set a default quota with kafka-configs"),
            new Family(
                    "log.message.timestamp.difference.max.ms",
                    "Kafka 4 no longer has it; set log.message.timestamp.before.max.ms and"
                            + " log.message.timestamp.after.max.ms"),
            new Family(
                    "auto.include.jmx.reporter broker.id.generation.enable control.plane.listener.name"
                            + " controlled.shutdown.max.retries controlled.shutdown.retry.backoff.ms"
                            + " eligible.leader.replicas.enable group.coordinator.new.enable group.share.enable"
                            + " group.share.max.groups inter.broker.protocol.version"
                            + " leader.imbalance.per.broker.percentage log.cleanup.interval.mins"
                            + " log.message.downconversion.enable log.message.format.version metrics.jmx.blacklist"
                            + " metrics.jmx.whitelist offsets.commit.required.acks password.encoder.*"
                            + " replica.lag.max.messages reserved.broker.max.id unstable.metadata.versions.enable",
                    "Kafka 4 no longer has it"),
            new Family(
                    "remote.log.metadata.* rlmm.config.* rsm.config.*",
                    "Chronik needs no plugins for tiered storage; set chronik.storage.url"),
            new Family(
                    "cruise.control.* kafka.csv.metrics.* kafka.graphite.metrics.* metrics.context.*"
                            + " metrics.jmx.exclude metrics.jmx.include prometheus.metrics.reporter.*",
                    "Chronik loads no metrics reporters; metrics are on /metrics"),
            new Family(
                    "client.quota.callback.* opa.authorizer.* strimzi.*",
                    "it belongs to a plug-in, and Chronik loads none"),
            new Family(
                    "confluent.* kafka.rest.* ldap.* rest.bootstrap.servers",
                    "it belongs to Confluent Platform, not to Apache Kafka"),
            new Family(
                    "client.users client.passwords client.listener.name client.sasl.mechanism",
                    "it belongs to Bitnami's image; list the users in listener.name.NAME.plain.sasl.jaas.config, or"
                            + " create them with `chronik security user set`"),
            new Family(
                    "controller.user controller.password inter.broker.user inter.broker.password",
                    "it belongs to Bitnami's image; nodes authenticate each other with certificates"),
            new Family(
                    "certificate.password tls.*client.auth tls.truststore.file tls.type",
                    "it belongs to Bitnami's image; set Kafka's ssl.* settings, such as ssl.client.auth"),
            new Family("cluster.id", "set chronik.cluster.id, or the variable CLUSTER_ID"),
            new Family("create.topics", "create topics with --seed or the variable KAFKA_CREATE_TOPICS"));

    private ForeignSettings() {}

    /// Why `name` has no effect; empty when it is not one of these names.
    static Optional<String> reason(String name) {
        return FAMILIES.stream()
                .filter(family -> family.names().matcher(name).matches())
                .map(Family::reason)
                .findFirst();
    }

    /// Whether Kafka's producer, consumer or admin client has a property of this name.
    static boolean isOfClients(String name) {
        return AdminClientConfig.configNames().contains(name)
                || ProducerConfig.configNames().contains(name)
                || ConsumerConfig.configNames().contains(name);
    }
}
