package io.chronik.cli.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.record.NewRecord;
import io.chronik.admin.schema.RecordEncoders;
import io.chronik.protocol.DidYouMean;
import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// Reads the lines that [RecordJson] writes. One thread.
final class RecordLines {
    private static final List<String> FIELDS = List.of(
            "partition",
            "headers",
            "key",
            "keyEncoding",
            "keySchema",
            "keyStored",
            "keySubject",
            "keyVersion",
            "keyMessage",
            "value",
            "valueEncoding",
            "valueSchema",
            "valueStored",
            "valueSubject",
            "valueVersion",
            "valueMessage");
    private static final List<String> HEADER_FIELDS = List.of("key", "value", "valueEncoding");

    private final LineRecordReader lines;
    private final String topic;
    private final RecordEncoders encoders;

    RecordLines(InputStream in, String topic, RecordEncoders encoders) {
        lines = new LineRecordReader(
                in, new LineRecordReader.Syntax(LineRecordReader.Lines.TEXT, new byte[0], null, false));
        this.topic = topic;
        this.encoders = encoders;
    }

    /// Empty at the end of the input.
    ///
    /// @throws Failure that names the line
    Optional<ProducerRecord<byte[], byte[]>> next() {
        for (Optional<LineRecordReader.Line> line = lines.next(); line.isPresent(); line = lines.next()) {
            byte[] bytes = line.get().value();
            String text = bytes == null ? "" : new String(bytes, UTF_8).replaceFirst("^\\x{feff}", "");
            if (text.isBlank()) continue;
            if (lines.firstLineOfNoText() > 0)
                throw new Failure("line " + lines.lineNumber() + " is not valid UTF-8; save the file as UTF-8");
            try {
                return Optional.of(parse(JsonObject.parse(text)));
            } catch (Failure e) {
                throw new Failure(
                        "line " + lines.lineNumber() + ": "
                                + String.valueOf(e.getMessage()).replaceFirst("^line 1: ", ""),
                        e);
            }
        }
        return Optional.empty();
    }

    private ProducerRecord<byte[], byte[]> parse(JsonObject json) {
        for (String name : json.fields().keySet()) if (!NewRecord.UNUSED_FIELDS.contains(name)) require(name, FIELDS);
        for (JsonObject header : json.objects("headers"))
            header.fields().keySet().forEach(name -> require(name, HEADER_FIELDS));
        if (json.find("moreHeaders").orElse("").equals("true"))
            throw new Failure("the export has left out some of its headers; save it with `chronik consume`");
        NewRecord parsed = NewRecord.of(json, 0, encoders);
        SimpleRecord record = parsed.record();
        Long timestampMs = json.number("timestamp", -1, Long.MAX_VALUE)
                .filter(ms -> ms >= 0)
                .orElse(null);
        return new ProducerRecord<>(
                topic,
                parsed.partition(),
                timestampMs,
                bytes(record.key()),
                bytes(record.value()),
                List.of(record.headers()));
    }

    private static void require(String name, List<String> known) {
        if (known.contains(name)) return;
        String nearest = DidYouMean.among(known, name);
        throw new Failure("unknown field '" + name + "'"
                + (nearest.isEmpty()
                        ? "; --records reads what `chronik consume` prints, and --jsonl other JSON"
                        : nearest));
    }

    private static byte @Nullable [] bytes(@Nullable ByteBuffer buffer) {
        return buffer == null ? null : Utils.toArray(buffer);
    }
}
