package io.chronik.it.crash;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.OptionalInt;
import org.apache.kafka.clients.producer.ProducerRecord;

/// A record in the queue of [QueueChaosTest]. Its number decides its key and what consumers do with it.
///
/// @param dueMs 0 if it is not delayed
record Job(int number, long dueMs) {
    private static final int KEYS = 2_000;
    private static final long DELAY_MS = 500;

    static Job create(int number, long nowMs) {
        return new Job(number, number % 19 == 0 ? nowMs + DELAY_MS : 0);
    }

    static Job parse(String value) {
        String[] parts = value.split(" ", -1);
        return new Job(Integer.parseInt(parts[0]), Long.parseLong(parts[1]));
    }

    /// A delayed job has a key of its own.
    String key() {
        return dueMs == 0 ? "key-" + number % KEYS : "delayed-" + number;
    }

    OptionalInt previousOfKey() {
        if (dueMs != 0) return OptionalInt.empty();
        int previous = number - KEYS;
        if (previous >= 0 && create(previous, 0).dueMs != 0) previous -= KEYS;
        return previous < 0 ? OptionalInt.empty() : OptionalInt.of(previous);
    }

    boolean failsOnce() {
        return number % 53 == 1;
    }

    boolean isPoison() {
        return number % 997 == 2;
    }

    ProducerRecord<String, String> toRecord(String topic) {
        ProducerRecord<String, String> record = new ProducerRecord<>(topic, key(), number + " " + dueMs);
        if (dueMs != 0) record.headers().add("chronik.due", Long.toString(dueMs).getBytes(US_ASCII));
        return record;
    }
}
