package io.chronik.bench.cases;

import static io.chronik.bench.cases.FirstContact.awaitMetadata;
import static io.chronik.bench.cases.FirstContact.targetOf;

import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.load.AvroOrder;
import io.chronik.bench.load.HttpCalls;
import io.chronik.bench.load.JavaProducer;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import java.util.Arrays;
import java.util.Map;

/// Measures the Java producer on topics with and without schema validation, in turns, with the same Avro records.
///
/// @param level the value of `chronik.value.schema.validation`
record ValidatedProduce(String level) {
    private static final int PARTITIONS = 12;
    private static final int BATCH_BYTES = 64 << 10;
    private static final int LINGER_MS = 5;
    private static final double WARM_UP_SECONDS = 2;
    private static final double SECONDS = 2.5;

    Measured measure(BrokerProcess broker, HttpCalls registry) {
        awaitMetadata(broker);
        Target target = targetOf(broker);
        try (Topics topics = new Topics(target)) {
            AlternatingRuns.Turn turn = (with, seconds) -> produce(target, topics, registry, with, seconds);
            turn.take(false, WARM_UP_SECONDS);
            turn.take(true, WARM_UP_SECONDS);
            return AlternatingRuns.compare(SECONDS, turn);
        }
    }

    private Measured produce(Target target, Topics topics, HttpCalls registry, boolean validated, double seconds) {
        String topic = topics.createReplicated(
                PARTITIONS, 1, Map.of("chronik.value.schema.validation", validated ? level : "off"));
        try {
            byte[] order = AvroOrder.encode(registry.register(topic + "-value", AvroOrder.SCHEMA));
            JavaProducer producer = new JavaProducer(target, topic, order, BATCH_BYTES, LINGER_MS);
            Measured measured = producer.asFastAsPossible(AlternatingRuns.WARM_UP_SECONDS, seconds);
            if (topics.count(topic, PARTITIONS) != producer.acknowledged()) {
                throw new IllegalStateException("the log does not have the acknowledged records");
            }
            byte[] invalid = Arrays.copyOf(order, level.equals("payload") ? order.length - 1 : 1);
            if (new JavaProducer(target, topic, invalid, BATCH_BYTES, 0).isRejected() != validated) {
                throw new IllegalStateException("the topic's validation is not in effect as configured");
            }
            return measured;
        } finally {
            topics.delete(topic);
        }
    }
}
