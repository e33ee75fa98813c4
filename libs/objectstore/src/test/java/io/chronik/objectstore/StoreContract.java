package io.chronik.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.objectstore.ObjectStore.Entry;
import io.chronik.objectstore.ObjectStore.Listing;
import io.chronik.objectstore.StoreFailure.Kind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What every [ObjectStore] must do.
public abstract class StoreContract {
    private final Random random = new Random(1);

    /// An empty store, the same throughout one test.
    protected abstract ObjectStore store();

    /// The failure of a request that must fail.
    public static StoreFailure failureOf(CompletableFuture<?> request) {
        assertThat(request.handle((_, thrown) -> thrown != null))
                .as("the request fails")
                .succeedsWithin(Deadline.get())
                .isEqualTo(true);
        return StoreFailure.in(request.exceptionNow()).orElseThrow();
    }

    public static Content content(long sizeBytes, int crc32c, Supplier<InputStream> stream) {
        return new Content() {
            @Override
            public long sizeBytes() {
                return sizeBytes;
            }

            @Override
            public int crc32c() {
                return crc32c;
            }

            @Override
            public InputStream open() {
                return stream.get();
            }
        };
    }

    @Test
    protected void anObjectIsReadAsItWasLastWritten() {
        for (int size : new int[] {3_000_001, 0, 1, 131_072}) {
            byte[] bytes = bytes(size);
            store().put("a/b=c/d-1.segment", Content.of(bytes)).join();
            assertThat(Arrays.mismatch(store().get("a/b=c/d-1.segment").join(), bytes))
                    .isEqualTo(-1);
        }
    }

    @Test
    protected void anObjectThatLooksLikeAnErrorIsStillAnObject() {
        byte[] bytes = "<Error><Code>NoSuchKey</Code></Error>".getBytes(StandardCharsets.UTF_8);
        store().put("error", Content.of(bytes)).join();
        assertThat(store().get("error").join()).isEqualTo(bytes);
    }

    @Test
    protected void thePartsOfAnyRangeArriveOnceAndInOrder() {
        byte[] bytes = bytes(600_000);
        store().put("object", Content.of(bytes)).join();
        for (int round = 0; round < 20; round++) {
            int[] sizes = round == 0
                    ? new int[] {0, bytes.length}
                    : random.ints(round % 5, 0, 100_000).toArray();
            int total = Arrays.stream(sizes).sum();
            int position = round % 3 == 0 ? bytes.length - total : random.nextInt(bytes.length - total);
            ByteArrayOutputStream read = new ByteArrayOutputStream();
            List<Integer> indexes = new ArrayList<>();
            store().read("object", position, sizes, (index, part) -> {
                        assertThat(part.length).isEqualTo(sizes[index]);
                        indexes.add(index);
                        read.writeBytes(part);
                    })
                    .join();
            assertThat(indexes)
                    .isEqualTo(IntStream.range(0, sizes.length).boxed().toList());
            assertThat(Arrays.mismatch(read.toByteArray(), Arrays.copyOfRange(bytes, position, position + total)))
                    .isEqualTo(-1);
        }
    }

    @Test
    protected void aRangeBeyondTheEndMeansThatTheObjectIsDamaged() {
        store().put("short", Content.of(bytes(100))).join();
        for (int position : new int[] {0, 99, 100, 500}) {
            assertThat(failureOf(store().read("short", position, new int[] {101}, (_, _) -> {}))
                            .kind())
                    .as("from " + position)
                    .isEqualTo(Kind.DAMAGED_OBJECT);
        }
    }

    @Test
    protected void aSinkThatThrowsFailsTheRead() {
        store().put("object", Content.of(bytes(100))).join();
        StoreFailure thrown = new StoreFailure(Kind.DAMAGED_OBJECT, "wrong checksum");
        assertThat(failureOf(store().read("object", 0, new int[] {10, 10}, (_, _) -> {
                    throw thrown;
                })))
                .isSameAs(thrown);
    }

    @Test
    protected void aDeletedObjectIsMissingAndCanBeDeletedAgain() {
        store().put("a/gone", Content.of(bytes(10))).join();
        store().delete("a/gone").join();
        store().delete("a/gone").join();

        assertThat(failureOf(store().get("a/gone")))
                .hasMessageContaining("a/gone")
                .extracting(StoreFailure::kind)
                .isEqualTo(Kind.NO_SUCH_OBJECT);
        assertThat(failureOf(store().read("a/gone", 1, new int[] {1}, (_, _) -> {}))
                        .kind())
                .isEqualTo(Kind.NO_SUCH_OBJECT);
        assertThat(store().list("", "").join()).isEqualTo(new Listing(List.of(), ""));
    }

    @Test
    protected void contentThatFailsOrEndsEarlyOrHasChangedIsNotWritten() {
        byte[] bytes = bytes(400_000);
        int crc = Content.of(bytes).crc32c();
        InputStream failing = new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("the segment is closed");
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return read();
            }
        };
        for (Content content : List.of(
                content(bytes.length, crc + 1, () -> new ByteArrayInputStream(bytes)),
                content(bytes.length, crc, () -> new ByteArrayInputStream(bytes, 0, 300_000)),
                content(
                        bytes.length,
                        crc,
                        () -> new SequenceInputStream(new ByteArrayInputStream(bytes, 0, 300_000), failing)))) {
            assertThat(failureOf(store().put("broken", content)).kind()).isEqualTo(Kind.CONTENT);
            assertThat(store().list("", "").join().entries()).isEmpty();
        }
    }

    @Test
    protected void aListingHasTheKeysWithThePrefix() {
        List<String> keys = List.of(
                "backups/1",
                "owner",
                "topics/A/0/1",
                "topics/A/0/2",
                "topics/A/1/1",
                "topics/A/10/1",
                "topics/A/2/1",
                "topics/B_/0/1");
        for (String key : keys)
            store().put(key, Content.of(new byte[key.length()])).join();

        for (String prefix : List.of("", "o", "owner", "topics/", "topics/A/1", "topics/A/1/", "none/")) {
            assertThat(store().listAll(prefix).join())
                    .as(prefix)
                    .allMatch(entry -> entry.sizeBytes() == entry.key().length())
                    .extracting(Entry::key)
                    .isEqualTo(
                            keys.stream().filter(key -> key.startsWith(prefix)).toList());
        }
    }

    @Test
    protected void aLongListingComesInPages() {
        List<String> keys = IntStream.range(0, 1003)
                .mapToObj(i -> "topics/" + i % 12 + "/" + i)
                .sorted()
                .toList();
        create(keys);

        Listing first = store().list("topics/", "").join();
        Listing second = store().list("topics/", first.next()).join();

        assertThat(first.hasMore()).isTrue();
        assertThat(second.hasMore()).isFalse();
        assertThat(Stream.concat(first.entries().stream(), second.entries().stream())
                        .map(Entry::key)
                        .sorted())
                .isEqualTo(keys);
        assertThat(store().listAll("topics/").join()).extracting(Entry::key).isEqualTo(keys);
    }

    /// Creates many objects, whose content does not matter.
    protected void create(List<String> keys) {
        for (int from = 0; from < keys.size(); from += 16) {
            keys.stream()
                    .skip(from)
                    .limit(16)
                    .map(key -> store().put(key, Content.of(new byte[0])))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return bytes;
    }
}
