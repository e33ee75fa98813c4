package io.chronik.metadata.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.chronik.base.JsonFactories;
import io.chronik.metadata.Command;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// Encodes commands for the metadata log and its snapshots, each as one line of compact JSON:
///
///     {"type":"DeleteTopic","version":1,"topicId":"…"}
///
/// `type` is the command's stable name, and `version` the version of its fields. Decoding fails with
/// [MalformedCommand] on an unknown type, version or field. Stateless.
public final class CommandCodec {
    private static final JsonFactory JSON = JsonFactories.create();

    private CommandCodec() {}

    public static byte[] encode(Command command) {
        return encode(command, false);
    }

    private static byte[] encode(Command command, boolean forPeople) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            json.writeStartObject();
            CommandFormat.write(new FieldWriter(json, forPeople), command);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /// The encoded command with its secrets hidden, for display.
    public static String text(Command command) {
        return new String(encode(command, true), StandardCharsets.UTF_8);
    }

    public static Command decode(byte[] bytes) {
        try (JsonParser json = JSON.createParser(bytes)) {
            FieldReader fields = FieldReader.of(json);
            Command command = CommandFormat.read(fields);
            fields.end();
            return command;
        } catch (JsonProcessingException e) {
            throw new MalformedCommand("not JSON: " + e.getOriginalMessage(), e);
        } catch (IOException invalidEncoding) {
            throw new MalformedCommand("not JSON: " + invalidEncoding.getMessage(), invalidEncoding);
        }
    }
}
