package io.chronik.it.iceberg;

import io.chronik.it.cluster.load.Pace;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/// Writes numbered records in transactions, and notes the offsets of the committed ones. A second producer writes
/// between them, and aborts.
final class TableLoad implements AutoCloseable {
    static final String EVENTS = "events";
    static final String STATES = "states";
    static final int PARTITIONS = 6;
    private static final int TIMEOUT_MS = 600_000;

    private final KafkaProducer<String, String> committing;
    private final KafkaProducer<String, String> aborting;
    private final Map<String, String> states = new HashMap<>();
    private final FutureTask<Long> task;
    private volatile long target;
    private volatile boolean hasFractions;
    private volatile boolean isEnding;

    /// @param committed the file for [TableReader#checkSnapshots]
    TableLoad(Node cluster, Path committed) {
        committing = producer(cluster, "committing");
        aborting = producer(cluster, "aborting");
        task = new FutureTask<>(() -> write(committed));
        Thread.ofPlatform().name("table-load").daemon().start(task);
    }

    /// Transactions are large up to this many committed records, and small from then on.
    void aimAt(long records) throws ExecutionException, InterruptedException {
        if (task.isDone()) task.get();
        target = records;
    }

    /// From now on, the field `w` is `n` and a half instead of `n`, so that both tables need a conversion.
    void writeFractions() {
        hasFractions = true;
    }

    /// Returns the number of committed records in [#EVENTS], once that has reached the target.
    long finish() throws ExecutionException, InterruptedException {
        isEnding = true;
        return task.get();
    }

    /// The latest value of each key in [#STATES], after [#finish].
    Map<String, String> states() {
        return states;
    }

    private static KafkaProducer<String, String> producer(Node cluster, String id) {
        var producer = Clients.producer(
                cluster,
                "transactional.id",
                id,
                "transaction.timeout.ms",
                TIMEOUT_MS,
                "delivery.timeout.ms",
                TIMEOUT_MS,
                "max.block.ms",
                TIMEOUT_MS,
                "request.timeout.ms",
                5_000);
        producer.initTransactions();
        return producer;
    }

    private long write(Path file) throws IOException {
        long count = 0;
        try (var out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            while (!isEnding || count < target) {
                for (var sent : transact(count, count < target ? 10_000 : 100)) {
                    RecordMetadata at = Clients.get(sent);
                    out.writeLong(at.partition());
                    out.writeLong(at.offset());
                    out.writeLong(count++);
                }
                Pace.park(count < target ? 50_000_000 : 400_000_000);
            }
        }
        return count;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failed send fails its transaction.
    private List<Future<RecordMetadata>> transact(long first, int count) {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        committing.beginTransaction();
        aborting.beginTransaction();
        for (long n = first; n < first + count; n++) {
            int partition = (int) (n % PARTITIONS);
            String value = "{\"n\":" + n + ",\"w\":" + n + (hasFractions ? ".5,\"half\":true}" : ",\"half\":false}");
            sent.add(committing.send(new ProducerRecord<>(EVENTS, partition, null, value)));
            if (n % 5 == 0) aborting.send(new ProducerRecord<>(EVENTS, partition, null, "{\"n\":-2}"));
            if (n % 50 != 0) continue;
            // Keys go out of use, so that no later record repairs a wrong row.
            String key = n / 25_000 + "-" + n % 101;
            boolean deletes = n % 7 == 0;
            committing.send(new ProducerRecord<>(STATES, key, deletes ? null : value));
            aborting.send(new ProducerRecord<>(STATES, key, deletes ? value : null));
            if (deletes) states.remove(key);
            else states.put(key, value);
        }
        aborting.flush();
        committing.commitTransaction();
        aborting.abortTransaction();
        return sent;
    }

    @Override
    public void close() {
        committing.close(Duration.ZERO);
        aborting.close(Duration.ZERO);
    }
}
