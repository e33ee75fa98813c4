package io.chronik.it.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import java.net.http.HttpResponse;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;

/// Something that a user of [Staff] tries with a real client.
enum Operation {
    READ_NEWS,
    WRITE_NEWS,
    CONFIGURE_NEWS,
    READ_PAYROLL,
    COMMIT_OFFSET,
    BEGIN_TRANSACTIONS,
    CREATE_TOPIC,
    READ_SCHEMA,
    QUERY_PAYROLL,
    SEARCH_PAYROLL,
    LOAD_PAYROLL_TABLE;

    /// Those that need no feature beyond Kafka's.
    static Set<Operation> ofKafka() {
        return EnumSet.range(READ_NEWS, CREATE_TOPIC);
    }

    /// False if the cluster rejects the user or denies the request. Any other failure is thrown.
    boolean isAllowed(SecuredCluster cluster, String user) throws Exception {
        Node node = cluster.as(user);
        return switch (this) {
            case READ_NEWS -> succeeds(() -> read(node, Staff.NEWS));
            case WRITE_NEWS -> succeeds(() -> write(node));
            case CONFIGURE_NEWS -> succeeds(() -> configure(node));
            case READ_PAYROLL -> succeeds(() -> read(node, Staff.PAYROLL));
            case COMMIT_OFFSET -> succeeds(() -> commit(node));
            case BEGIN_TRANSACTIONS -> succeeds(() -> beginTransactions(node));
            case CREATE_TOPIC -> succeeds(() -> createTopic(node));
            case READ_SCHEMA -> succeeds(cluster.get(user, "/subjects/payroll-value/versions/1"));
            case QUERY_PAYROLL -> queries(cluster, user);
            case SEARCH_PAYROLL -> succeeds(cluster.get(user, "/payroll/_search?q=paid"));
            case LOAD_PAYROLL_TABLE -> succeeds(cluster.get(user, "/iceberg/v1/namespaces/chronik/tables/payroll"));
        };
    }

    private static boolean succeeds(Runnable request) {
        try {
            request.run();
            return true;
        } catch (KafkaException failure) {
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                if (cause instanceof AuthorizationException || cause instanceof AuthenticationException) return false;
            }
            throw failure;
        }
    }

    private static boolean succeeds(HttpResponse<String> response) {
        assertThat(response.statusCode())
                .as("%s: %s", response, response.body())
                .isIn(200, 401, 403, 404);
        return response.statusCode() == 200;
    }

    private static void read(Node node, String topic) {
        try (var consumer = Clients.consumer(node, "fetch.max.wait.ms", 20)) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            Clients.poll(consumer, 1);
        }
    }

    private static void write(Node node) {
        try (var producer = Clients.producer(node)) {
            Clients.get(producer.send(new ProducerRecord<>(Staff.NEWS, "more news")));
        }
    }

    private static void configure(Node node) {
        var change = new AlterConfigOp(new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET);
        try (Admin admin = Clients.admin(node)) {
            Clients.get(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, Staff.NEWS), List.of(change)),
                            new AlterConfigsOptions().validateOnly(true))
                    .all());
        }
    }

    private static void commit(Node node) {
        try (var consumer = Clients.consumer(node, "group.id", Staff.REPORTS)) {
            consumer.commitSync(Map.of(new TopicPartition(Staff.NEWS, 0), new OffsetAndMetadata(1)));
        }
    }

    private static void beginTransactions(Node node) {
        try (var producer = Clients.producer(node, "transactional.id", "billing-trial")) {
            producer.initTransactions();
        }
    }

    private static void createTopic(Node node) {
        try (Admin admin = Clients.admin(node)) {
            Clients.get(admin.createTopics(
                            List.of(new NewTopic("billing-trial", 1, (short) 1)),
                            new CreateTopicsOptions().validateOnly(true))
                    .all());
        }
    }

    private static boolean queries(SecuredCluster cluster, String user) {
        Command.Result result = Cli.run(
                cluster,
                "sql",
                "SELECT sum(amount) FROM payroll",
                "-O",
                cluster.files().resolve("trial.csv").toString(),
                "--command-config",
                cluster.properties(user).toString());
        if (result.exitCode() != 0) assertThat(result.err()).containsPattern("(?i)not authorized|authenticat|password");
        return result.exitCode() == 0;
    }
}
