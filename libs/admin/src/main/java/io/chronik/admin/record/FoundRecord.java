package io.chronik.admin.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.chronik.admin.schema.Decoded;
import io.chronik.admin.schema.RecordPart;
import io.chronik.admin.schema.UsedSchema;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A record to display, with its key, value and headers possibly truncated. `moreHeaders` means that some headers
/// were omitted.
public record FoundRecord(
        int partition,
        long offset,
        long timestamp,
        @Nullable Payload key,
        @Nullable Payload value,
        List<Header> headers,
        boolean moreHeaders) {
    private static final int MAX_HEADERS = 1_000;
    private static final int BYTES_PER_HEADER = 16;
    private static final int OBJECT_BYTES = 100;
    private static final int SCRATCH_CHARS = 4_096;

    public record Header(String key, @Nullable Payload value) {}

    /// Has `text` if the bytes are UTF-8, and `base64` otherwise. `cut` means that it holds fewer than `size`
    /// bytes.
    ///
    /// If the bytes were decoded with a `schema`, `text` is JSON, and `cut` means that it holds fewer than
    /// `decodedSize` bytes. `schemaError` says why bytes that seem to have a schema were not decoded.
    public record Payload(
            int size,
            Optional<String> text,
            Optional<String> base64,
            boolean cut,
            Optional<UsedSchema> schema,
            Optional<String> schemaError,
            Optional<Integer> decodedSize) {
        public Payload(int size, Optional<String> text, Optional<String> base64, boolean cut) {
            this(size, text, base64, cut, Optional.empty(), Optional.empty(), Optional.empty());
        }

        static @Nullable Payload of(@Nullable ByteRange run, Decoded decoded, int maxBytes) {
            if (run == null) return null;
            return switch (decoded) {
                case Decoded.Plain _, Decoded.Typed _ -> of(run, maxBytes);
                case Decoded.AsJson(String json, UsedSchema schema) ->
                    requireNonNull(of(ByteRange.of(json), maxBytes)).decodedFrom(run.size(), schema);
                case Decoded.Undecodable(String reason) ->
                    requireNonNull(of(run, maxBytes)).withSchemaError(reason);
            };
        }

        private Payload decodedFrom(int storedSize, UsedSchema used) {
            return new Payload(storedSize, text, base64, cut, Optional.of(used), Optional.empty(), Optional.of(size));
        }

        private Payload withSchemaError(String reason) {
            return new Payload(size, text, base64, cut, Optional.empty(), Optional.of(reason), Optional.empty());
        }

        static @Nullable Payload of(@Nullable ByteRange run, int maxBytes) {
            if (run == null) return null;
            int shown = Math.min(run.size(), maxBytes);
            boolean cut = shown < run.size();
            int textBytes = utf8Bytes(ByteBuffer.wrap(run.array(), run.from(), shown), cut);
            if (textBytes >= 0) {
                String text = new String(run.array(), run.from(), textBytes, UTF_8);
                return new Payload(run.size(), Optional.of(text), Optional.empty(), cut);
            }
            byte[] bytes = Arrays.copyOfRange(run.array(), run.from(), run.from() + shown);
            return new Payload(
                    run.size(),
                    Optional.empty(),
                    Optional.of(Base64.getEncoder().encodeToString(bytes)),
                    cut);
        }

        /// The length without a character that is `cut` in two; -1 if the bytes are not UTF-8. Uses little memory.
        private static int utf8Bytes(ByteBuffer bytes, boolean cut) {
            int start = bytes.position();
            CharsetDecoder decoder = UTF_8.newDecoder();
            CharBuffer scratch = CharBuffer.allocate(Math.clamp(bytes.remaining(), 2, SCRATCH_CHARS));
            CoderResult result;
            do {
                result = decoder.decode(bytes, scratch.clear(), !cut);
            } while (result.isOverflow());
            return result.isError() ? -1 : bytes.position() - start;
        }
    }

    /// An upper estimate of the heap that this object occupies.
    public long heapBytes() {
        long bytes = OBJECT_BYTES + heapBytes(key) + heapBytes(value);
        for (Header header : headers) bytes += OBJECT_BYTES + 2L * header.key().length() + heapBytes(header.value());
        return bytes;
    }

    private static long heapBytes(@Nullable Payload payload) {
        if (payload == null) return 0;
        return OBJECT_BYTES + 2L * payload.text().or(payload::base64).orElse("").length();
    }

    /// The key, the value, and all headers together are each limited to `maxBytes`.
    static FoundRecord of(int partition, RecordView record, int maxBytes, Decoding decoding) {
        List<Header> headers = new ArrayList<>();
        boolean more = record.anyHeader((name, value) -> {
            int left = maxBytes - (name.to() - record.headers().from()) - headers.size() * BYTES_PER_HEADER;
            if (left < 0 || headers.size() == MAX_HEADERS) return true;
            headers.add(new Header(name.text(), Payload.of(value, left)));
            return false;
        });
        return new FoundRecord(
                partition,
                record.offset(),
                record.timestamp(),
                Payload.of(record.key(), decoding.decode(record, RecordPart.KEY), maxBytes),
                Payload.of(record.value(), decoding.decode(record, RecordPart.VALUE), maxBytes),
                headers,
                more);
    }
}
