package io.chronik.admin.transaction;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;

/// The position at which a transaction starts in a partition, written like `orders:3@1042`. Topic names contain
/// neither `:` nor `@`.
public record TransactionStart(String topic, int partition, long startOffset) {
    public static final String SYNTAX = "TOPIC:PARTITION@OFFSET";

    private static final Pattern PATTERN = Pattern.compile("([^:@]+):([0-9]{1,9})@([0-9]{1,18})");

    public static TransactionStart parse(String text) {
        Matcher place = PATTERN.matcher(text);
        if (!place.matches()) {
            throw new IllegalArgumentException("'" + text + "': expected " + SYNTAX + ", for example orders:3@1042");
        }
        return new TransactionStart(place.group(1), Integer.parseInt(place.group(2)), Long.parseLong(place.group(3)));
    }

    public TopicPartition topicPartition() {
        return new TopicPartition(topic, partition);
    }

    @Override
    public String toString() {
        return topic + ":" + partition + "@" + startOffset;
    }
}
