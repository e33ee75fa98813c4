package io.chronik.admin.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A record to show, or the beginning of each of its parts. `moreHeaders`: some are left out.
public record Found(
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

    public record Header(String key, @Nullable Payload value) {}

    /// Has `text` where its bytes are UTF-8, else `base64`. `cut`: that is less than its `size` in bytes.
    public record Payload(int size, Optional<String> text, Optional<String> base64, boolean cut) {
        static @Nullable Payload of(@Nullable Run run, int maxBytes) {
            if (run == null) return null;
            int shown = Math.min(run.size(), maxBytes);
            boolean cut = shown < run.size();
            CharBuffer text = CharBuffer.allocate(shown);
            if (!UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(run.array(), run.from(), shown), text, !cut)
                    .isError())
                return new Payload(run.size(), Optional.of(text.flip().toString()), Optional.empty(), cut);
            byte[] bytes = Arrays.copyOfRange(run.array(), run.from(), run.from() + shown);
            return new Payload(
                    run.size(),
                    Optional.empty(),
                    Optional.of(Base64.getEncoder().encodeToString(bytes)),
                    cut);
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

    /// The key, the value and all headers together have `maxBytes` each.
    static Found of(int partition, Stored record, int maxBytes) {
        List<Header> headers = new ArrayList<>();
        boolean more = record.anyHeader((name, value) -> {
            int left = maxBytes - (name.to() - record.headers().from()) - headers.size() * BYTES_PER_HEADER;
            if (left < 0 || headers.size() == MAX_HEADERS) return true;
            headers.add(new Header(name.text(), Payload.of(value, left)));
            return false;
        });
        return new Found(
                partition,
                record.offset(),
                record.timestamp(),
                Payload.of(record.key(), maxBytes),
                Payload.of(record.value(), maxBytes),
                headers,
                more);
    }
}
