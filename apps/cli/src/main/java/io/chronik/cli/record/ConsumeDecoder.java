package io.chronik.cli.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.schema.Decoded;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/// Decodes the records that `chronik consume` reads, and reports why some are printed as they are stored.
final class ConsumeDecoder {
    private static final int MAX_WARNINGS = 5;

    private final RecordDecoder decoder;
    private final Consumer<String> warnings;
    private final Set<String> reportedReasons = new HashSet<>();

    ConsumeDecoder(RecordDecoder decoder, Consumer<String> warnings) {
        this.decoder = decoder;
        this.warnings = warnings;
    }

    ShownRecord decode(ConsumerRecord<byte[], byte[]> record) {
        Optional<Decoded.AsJson> key = decode(record, RecordPart.KEY, record.key());
        Optional<Decoded.AsJson> value = decode(record, RecordPart.VALUE, record.value());
        if (key.isEmpty() && value.isEmpty()) return ShownRecord.plain(record);
        ConsumerRecord<byte[], byte[]> readable = new ConsumerRecord<>(
                record.topic(),
                record.partition(),
                record.offset(),
                record.timestamp(),
                record.timestampType(),
                record.serializedKeySize(),
                record.serializedValueSize(),
                key.isPresent() ? key.get().json().getBytes(UTF_8) : record.key(),
                value.isPresent() ? value.get().json().getBytes(UTF_8) : record.value(),
                record.headers(),
                record.leaderEpoch(),
                record.deliveryCount());
        return new ShownRecord(readable, key.map(Decoded.AsJson::schema), value.map(Decoded.AsJson::schema));
    }

    private Optional<Decoded.AsJson> decode(
            ConsumerRecord<byte[], byte[]> record, RecordPart part, byte @Nullable [] data) {
        if (data == null) return Optional.empty();
        Header header = record.headers().lastHeader(part.header());
        ByteBuffer id = header == null || header.value() == null ? null : ByteBuffer.wrap(header.value());
        Decoded decoded = decoder.decode(record.topic(), part, id, ByteBuffer.wrap(data));
        if (decoded instanceof Decoded.Undecodable(String reason)
                && reportedReasons.size() < MAX_WARNINGS
                && reportedReasons.add(reason)) {
            warnings.accept("the " + part.field() + " at offset " + record.offset() + " of " + record.topic() + "-"
                    + record.partition() + " is not decoded: " + reason + " (--raw turns decoding off)");
        }
        return decoded instanceof Decoded.AsJson json ? Optional.of(json) : Optional.empty();
    }
}
