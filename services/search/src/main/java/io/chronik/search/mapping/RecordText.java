package io.chronik.search.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.scan.RecordKeys;
import io.chronik.admin.schema.Decoded;
import io.chronik.admin.schema.LaterVersions;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RecordPart;
import io.chronik.protocol.Failure;
import io.chronik.schemas.DataType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// A record's key, value and headers as text.
///
/// @param key JSON if it has a schema; null if it is null or binary
/// @param value JSON if it has a schema; null if it is null or undecodable
/// @param isUndecodable whether the value is neither UTF-8 text nor valid for its schema
/// @param headers those whose value is text
/// @param type of the value, if that is in the typed form
/// @param basis what the typed form depends on
public record RecordText(
        @Nullable String key,
        @Nullable String value,
        boolean isUndecodable,
        List<Map.Entry<String, String>> headers,
        DataType type,
        Optional<LaterVersions.Basis> basis) {
    public RecordText(
            @Nullable String key,
            @Nullable String value,
            boolean isUndecodable,
            List<Map.Entry<String, String>> headers) {
        this(key, value, isUndecodable, headers, DataType.Scalar.UNKNOWN, Optional.empty());
    }

    /// The record as a hit shows it. Does not change the positions of the buffers.
    ///
    /// @throws Failure if the record has a schema that cannot be looked up now
    public static RecordText decode(
            RecordDecoder decoder,
            String topic,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<Header> headers) {
        Decoded decoded = value == null
                ? Decoded.PLAIN
                : decoder.decode(topic, RecordPart.VALUE, schemaId(RecordPart.VALUE, headers), value.duplicate());
        return of(decoder, topic, key, value, decoded, headers);
    }

    /// The record as it is indexed. Like [#decode], with the value in its typed form.
    public static RecordText typed(
            RecordDecoder decoder,
            String topic,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<Header> headers) {
        Decoded decoded = value == null
                ? Decoded.PLAIN
                : decoder.typed(topic, RecordPart.VALUE, schemaId(RecordPart.VALUE, headers), value.duplicate());
        return of(decoder, topic, key, value, decoded, headers);
    }

    /// The text that identifies a key, as [RecordKeys] defines it.
    ///
    /// @throws Failure if the key has a schema that cannot be looked up now
    public static byte[] keyIdentity(RecordDecoder decoder, String topic, ByteBuffer key, List<Header> headers) {
        Decoded decoded = decoder.key(topic, schemaId(RecordPart.KEY, headers), key.duplicate());
        String json = decoded instanceof Decoded.Plain ? null : text(decoder, topic, decoded, key);
        return json == null
                ? RecordKeys.ofBytes(Utils.toArray(key), 0, key.remaining())
                : RecordKeys.ofJson(json.getBytes(UTF_8));
    }

    private static RecordText of(
            RecordDecoder decoder,
            String topic,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            Decoded decoded,
            List<Header> headers) {
        List<Map.Entry<String, String>> texts = new ArrayList<>();
        for (Header header : headers) {
            String text = header.value() == null ? null : text(ByteBuffer.wrap(header.value()));
            if (text != null) texts.add(Map.entry(header.key(), text));
        }
        String keyText = key == null
                ? null
                : text(decoder, topic, decoder.key(topic, schemaId(RecordPart.KEY, headers), key.duplicate()), key);
        if (decoded instanceof Decoded.Typed typed)
            return new RecordText(keyText, typed.json(), false, texts, typed.type(), typed.basis());
        String valueText = value == null ? null : text(decoder, topic, decoded, value);
        return new RecordText(keyText, valueText, value != null && valueText == null, texts);
    }

    private static @Nullable ByteBuffer schemaId(RecordPart part, List<Header> headers) {
        ByteBuffer schemaId = null;
        for (Header header : headers) {
            if (header.key().equals(part.header()) && header.value() != null)
                schemaId = ByteBuffer.wrap(header.value());
        }
        return schemaId;
    }

    private static @Nullable String text(RecordDecoder decoder, String topic, Decoded result, ByteBuffer data) {
        return switch (result) {
            case Decoded.AsJson decoded -> decoded.json();
            case Decoded.Typed typed -> typed.json();
            case Decoded.Plain _ -> text(data);
            case Decoded.Undecodable undecodable
            when decoder.isRegistryUnavailable() ->
                throw new Failure("Cannot decode a record of " + topic
                        + ", because the schema registry is unavailable (" + undecodable.reason() + ").");
            case Decoded.Undecodable _ -> null;
        };
    }

    /// Null unless the bytes are UTF-8 without NUL.
    private static @Nullable String text(ByteBuffer bytes) {
        String text = Utils.utf8(bytes.duplicate(), bytes.remaining());
        boolean isValid = text.indexOf('\uFFFD') < 0 || UTF_8.encode(text).equals(bytes);
        return isValid && text.indexOf(0) < 0 ? text : null;
    }
}
