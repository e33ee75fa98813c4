package io.chronik.cli.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.schema.RecordEncoder;
import io.chronik.protocol.Failure;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Encodes the key and the value of an input line. A part without an encoder, and a tombstone, stay as they are.
record LineEncoder(@Nullable RecordEncoder keys, @Nullable RecordEncoder values) {
    /// Returns empty for a blank line between JSON lines.
    ///
    /// @throws Failure that names the line and the field
    Optional<LineRecordReader.Line> encode(LineRecordReader.Line line, long lineNumber, boolean linesHaveKeys) {
        if (keys == null && values == null) return Optional.of(line);
        byte[] value = line.value();
        if (values != null && !linesHaveKeys && value != null && new String(value, UTF_8).isBlank())
            return Optional.empty();
        return Optional.of(new LineRecordReader.Line(
                encode(keys, line.key(), "line " + lineNumber + ": the key "),
                encode(values, value, "line " + lineNumber + ": the value ")));
    }

    byte @Nullable [] encodeKey(String key) {
        return encode(keys, key.getBytes(UTF_8), "the key ");
    }

    private static byte @Nullable [] encode(@Nullable RecordEncoder encoder, byte @Nullable [] json, String place) {
        if (encoder == null || json == null) return json;
        try {
            return encoder.encode(
                    UTF_8.newDecoder().decode(ByteBuffer.wrap(json)).toString());
        } catch (CharacterCodingException e) {
            throw new Failure(place + "is not valid UTF-8", e);
        } catch (Failure e) {
            throw new Failure(place + e.getMessage(), e);
        }
    }
}
