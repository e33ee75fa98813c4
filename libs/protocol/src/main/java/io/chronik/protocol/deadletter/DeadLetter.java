package io.chronik.protocol.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.Record;

/// What the headers of a dead letter say about the record that failed. They are UTF-8 text, and follow the record's
/// own headers: first the six of KIP-1191, then Chronik's.
///
/// @param failedMs when the dead letter was written
/// @param timestampMs the original's timestamp, which a dead-letter topic with LogAppendTime would otherwise lose
/// @param isCopy whether the dead letter has the original's key, value and headers
/// @param redriveCount how often the record was redriven before this failure
/// @param origin empty if Kafka or an earlier release has written the dead letter
public record DeadLetter(
        TopicPartition source,
        long offset,
        String group,
        int deliveryCount,
        String message,
        long failedMs,
        long timestampMs,
        boolean isCopy,
        int redriveCount,
        Optional<Origin> origin) {
    /// Tells the failed record from one that gets its topic's name and its offset later.
    ///
    /// @param leaderEpoch of the record, or of its partition when it failed
    public record Origin(Uuid topicId, int leaderEpoch) {
        private static Origin parse(String text) {
            int colon = text.indexOf(':');
            return new Origin(
                    Uuid.fromString(text.substring(0, Math.max(0, colon))),
                    Integer.parseInt(text.substring(colon + 1)));
        }
    }

    /// The group setting that names the dead-letter topic.
    public static final String TOPIC_SETTING = "errors.deadletterqueue.topic.name";

    private static final String TOPIC = "__dlq.errors.topic";
    private static final String PARTITION = "__dlq.errors.partition";
    private static final String OFFSET = "__dlq.errors.offset";
    private static final String GROUP = "__dlq.errors.group";
    private static final String DELIVERY_COUNT = "__dlq.errors.delivery.count";
    private static final String MESSAGE = "__dlq.errors.message";
    private static final String FAILED_MS = "__chronik.dlq.failed.ms";
    private static final String TIMESTAMP_MS = "__chronik.dlq.timestamp.ms";
    private static final String COPY = "__chronik.dlq.copy";
    private static final String ORIGIN = "__chronik.dlq.origin";
    private static final String REDRIVE_COUNT = "__chronik.dlq.redrive.count";

    /// Empty if `record` is not a dead letter, or its headers are malformed. One that Kafka wrote has only Kafka's
    /// headers, and the time of the failure as its timestamp.
    public static Optional<DeadLetter> of(Record record) {
        Header[] headers = record.headers();
        Map<String, String> added = new HashMap<>();
        for (int i = firstAdded(headers); i < headers.length; i++) {
            byte[] value = headers[i].value();
            if (value != null) added.put(headers[i].key(), new String(value, UTF_8));
        }
        String topic = added.get(TOPIC);
        String group = added.get(GROUP);
        if (topic == null || group == null) return Optional.empty();
        String timestamp = Long.toString(record.timestamp());
        try {
            return Optional.of(new DeadLetter(
                            new TopicPartition(topic, Integer.parseInt(added.getOrDefault(PARTITION, ""))),
                            Long.parseLong(added.getOrDefault(OFFSET, "")),
                            group,
                            Integer.parseInt(added.getOrDefault(DELIVERY_COUNT, "0")),
                            added.getOrDefault(MESSAGE, ""),
                            Long.parseLong(added.getOrDefault(FAILED_MS, timestamp)),
                            Long.parseLong(added.getOrDefault(TIMESTAMP_MS, timestamp)),
                            added.containsKey(COPY)
                                    ? "true".equals(added.get(COPY))
                                    : record.hasKey() || record.hasValue(),
                            Integer.parseInt(added.getOrDefault(REDRIVE_COUNT, "0")),
                            Optional.ofNullable(added.get(ORIGIN)).map(Origin::parse)))
                    .filter(DeadLetter::isPlausible);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private boolean isPlausible() {
        return source.partition() >= 0 && offset >= 0 && offset < Long.MAX_VALUE && timestampMs >= -1;
    }

    /// The headers that the failed record had. They may include those of an earlier dead letter, if the record came
    /// from a dead-letter topic.
    public static Header[] originalHeaders(Record letter) {
        Header[] headers = letter.headers();
        return Arrays.copyOf(headers, firstAdded(headers));
    }

    private static int firstAdded(Header[] headers) {
        for (int i = headers.length - 1; i >= 0; i--) if (headers[i].key().equals(TOPIC)) return i;
        return headers.length;
    }

    /// All headers of the dead letter.
    public Header[] headersAfter(Header[] original) {
        List<Header> all = new ArrayList<>(Arrays.asList(original));
        all.add(header(TOPIC, source.topic()));
        all.add(header(PARTITION, source.partition()));
        all.add(header(OFFSET, offset));
        all.add(header(GROUP, group));
        all.add(header(DELIVERY_COUNT, deliveryCount));
        all.add(header(MESSAGE, message));
        all.add(header(FAILED_MS, failedMs));
        all.add(header(TIMESTAMP_MS, timestampMs));
        all.add(header(COPY, isCopy));
        if (redriveCount > 0) all.add(header(REDRIVE_COUNT, redriveCount));
        origin.ifPresent(of -> all.add(header(ORIGIN, of.topicId() + ":" + of.leaderEpoch())));
        return all.toArray(Header[]::new);
    }

    private static Header header(String name, Object value) {
        return new RecordHeader(name, value.toString().getBytes(UTF_8));
    }
}
