package io.chronik.cli.seed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.group.GroupConfig;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Json;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;

/// The demo's queue of emails. Reminders are delayed, some attempts fail and back off, and an email to an invalid
/// address becomes a dead letter. Not thread-safe.
final class DemoQueue implements AutoCloseable {
    static final String EMAILS = "demo-emails";
    static final String DEAD_LETTERS = "dlq.demo-emails";
    static final String GROUP = "demo-mailer";

    private static final String INVALID_DOMAIN = "@example.invalid";
    private static final long REMINDER_DELAY_MS = 120_000;
    private static final Map<String, String> SETTINGS = Map.of(
            "share.auto.offset.reset", "earliest",
            "chronik.share.retry.backoff.ms", "5000",
            "chronik.share.delay.enable", "true",
            "errors.deadletterqueue.topic.name", DEAD_LETTERS);

    private record Email(String to, String subject) {}

    private final Random random = new Random();
    private final ShareConsumer<String, String> worker;
    private final Consumer<String> warnings;
    private boolean hasFailed;

    /// Joins the group, which [#prepare] has set up. If that fails later, `warnings` gets the reason.
    DemoQueue(Map<String, Object> properties, Consumer<String> warnings) {
        Map<String, Object> all = new HashMap<>(properties);
        all.put("client.id", properties.get("client.id") + "-" + GROUP);
        all.put("group.id", GROUP);
        all.put("share.acknowledgement.mode", "explicit");
        this.worker = new KafkaShareConsumer<>(all, new StringDeserializer(), new StringDeserializer());
        this.warnings = warnings;
        worker.subscribe(List.of(EMAILS));
    }

    /// Creates the topics and sets up the group. Apache Kafka and a cluster whose upgrade is not finalized reject the
    /// settings; that is checked first, so that nothing is left behind there.
    ///
    /// @return whether the topic of the emails is new
    /// @throws io.chronik.protocol.Failure if the cluster cannot run the queue
    static boolean prepare(Admin admin, Map<String, String> retention) {
        GroupConfig config = new GroupConfig(admin, GROUP);
        AdminResults.await(config.alter(Map.of("chronik.share.delay.enable", Optional.of("true")), true));
        Map<String, String> deadLetters = new HashMap<>(retention);
        deadLetters.put("errors.deadletterqueue.group.enable", "true");
        boolean isNew = Seed.create(admin, new NewTopic(EMAILS, Optional.of(2), Optional.empty()).configs(retention));
        Seed.create(admin, new NewTopic(DEAD_LETTERS, Optional.of(1), Optional.empty()).configs(deadLetters));
        Map<String, Optional<String>> values = new HashMap<>();
        SETTINGS.forEach((name, value) -> values.put(name, Optional.of(value)));
        AdminResults.await(config.alter(values, false));
        return isNew;
    }

    /// Of ten emails, one has an invalid address and two are reminders.
    static ProducerRecord<String, String> email(long number, long nowMs) {
        String customer = "c-" + number * 7 % 200;
        boolean isReminder = number % 5 == 1;
        Email email = new Email(
                customer + (number % 10 == 2 ? INVALID_DOMAIN : "@example.com"),
                isReminder ? "How was your order?" : "Your order is on its way");
        var record = new ProducerRecord<>(EMAILS, customer, Json.line(email));
        if (isReminder)
            record.headers()
                    .add("chronik.due", Long.toString(nowMs + REMINDER_DELAY_MS).getBytes(UTF_8));
        return record;
    }

    /// Handles the emails that have arrived, without waiting for more.
    void work() {
        if (hasFailed) return;
        try {
            for (ConsumerRecord<String, String> record : worker.poll(Duration.ZERO))
                worker.acknowledge(record, outcome(record));
        } catch (KafkaException e) {
            hasFailed = true;
            warnings.accept("the demo's queue has stopped: " + AdminResults.reason(e));
        }
    }

    private AcknowledgeType outcome(ConsumerRecord<String, String> record) {
        if (record.value() == null || record.value().contains(INVALID_DOMAIN)) return AcknowledgeType.REJECT;
        return random.nextInt(4) == 0 ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT;
    }

    @Override
    public void close() {
        worker.close(Duration.ofSeconds(1));
    }
}
