package io.chronik.it.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/// Produces a row's records, and remembers which were committed.
final class Writer {
    static final int FEW = 4;

    /// So many that a log which was rewound passes its former end.
    static final int MANY = 16;

    private static final long DAY_MS = 86_400_000;

    private final Row row;
    private final Set<Long> committed = ConcurrentHashMap.newKeySet();
    private final AtomicLong nextSerial = new AtomicLong(1);
    private volatile List<Long> lastWritten = List.of();

    Writer(Row row) {
        this.row = row;
    }

    /// Writes `count` plain records, a transaction that commits, one that aborts, and a job that is due tomorrow.
    void write(Node cluster, int count) {
        long first = nextSerial.get();
        try (var plain = producer(cluster, "client.id", row.name());
                var transactional = transactionalProducer(cluster)) {
            committed.addAll(send(plain, records(count)));
            row.throttling().note(row.name(), plain.metrics());
            end(transactional, begin(transactional), true);
            end(transactional, begin(transactional), false);
            ProducerRecord<byte[], byte[]> reminder = records(1).getFirst();
            reminder.headers()
                    .add(
                            Entry.DUE,
                            Long.toString(System.currentTimeMillis() + DAY_MS).getBytes(UTF_8));
            committed.addAll(send(plain, List.of(reminder)));
        }
        lastWritten = committed.stream().filter(serial -> serial >= first).toList();
    }

    /// Writes one plain record, and returns its serial.
    long write(int partition, String key, boolean isTombstone) {
        try (var producer = producer(row.site().cluster())) {
            return write(producer, partition, key, isTombstone);
        }
    }

    long write(KafkaProducer<byte[], byte[]> producer, int partition, String key, boolean isTombstone) {
        long serial =
                send(producer, List.of(record(partition, key, isTombstone))).getFirst();
        committed.add(serial);
        return serial;
    }

    KafkaProducer<byte[], byte[]> transactionalProducer(Node cluster) {
        var producer = producer(cluster, "transactional.id", row.name(), "transaction.timeout.ms", 900_000);
        producer.initTransactions();
        return producer;
    }

    List<Long> begin(KafkaProducer<byte[], byte[]> producer) {
        producer.beginTransaction();
        return send(producer, records(2));
    }

    void end(KafkaProducer<byte[], byte[]> producer, List<Long> serials, boolean commits) {
        if (commits) {
            producer.commitTransaction();
            committed.addAll(serials);
        } else producer.abortTransaction();
    }

    static KafkaProducer<byte[], byte[]> producer(Node cluster, Object... settings) {
        Stream<Object> common = Stream.of(
                "linger.ms",
                1_000,
                "retry.backoff.ms",
                30,
                "max.block.ms",
                Deadline.ms(),
                "enable.metrics.push",
                false,
                "metric.reporters",
                "");
        return Clients.byteProducer(
                cluster, Stream.concat(common, Stream.of(settings)).toArray());
    }

    private List<ProducerRecord<byte[], byte[]>> records(int count) {
        return Stream.generate(() -> record(null, row.name() + "-key-" + nextSerial.get() + ".", false))
                .limit(count)
                .toList();
    }

    private ProducerRecord<byte[], byte[]> record(@Nullable Integer partition, String key, boolean isTombstone) {
        long serial = nextSerial.getAndIncrement();
        byte[] value = isTombstone ? null : row.schemas().encode(serial);
        var record = new ProducerRecord<>(row.topic(), partition, key.getBytes(UTF_8), value);
        record.headers().add(Entry.SERIAL, Long.toString(serial).getBytes(UTF_8));
        return record;
    }

    private static List<Long> send(
            KafkaProducer<byte[], byte[]> producer, List<ProducerRecord<byte[], byte[]>> records) {
        List<Future<RecordMetadata>> results =
                records.stream().map(producer::send).toList();
        producer.flush();
        results.forEach(Clients::get);
        return records.stream()
                .map(record -> Long.valueOf(
                        new String(record.headers().lastHeader(Entry.SERIAL).value(), UTF_8)))
                .toList();
    }

    long nextSerial() {
        return nextSerial.get();
    }

    /// For an event that removes them, and after which nothing is written.
    void forgetLastWritten() {
        lastWritten = List.of();
    }

    Set<Long> committed() {
        return committed;
    }

    /// The committed records of the last [#write(Node, int)].
    List<Long> lastWritten() {
        return lastWritten;
    }
}
