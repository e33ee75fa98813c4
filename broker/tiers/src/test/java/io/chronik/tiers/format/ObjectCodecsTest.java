package io.chronik.tiers.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.log.batch.BatchHeader;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.objectstore.StoreFailure;
import io.chronik.server.security.Corruption;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `-Dtest.scale=N` fuzzes N times as long, and `-Dgolden.rewrite=true` writes the samples.
class ObjectCodecsTest {
    private static final ObjectAddress ADDRESS = Samples.address(Samples.HERE, 1, ObjectKey.Kind.MANIFEST);

    /// The first page is in another store, and the second has segments of both.
    private static final Manifest MANIFEST =
            Samples.extended(Samples.extended(Manifest.EMPTY, Samples.ELSEWHERE, 3, 2), Samples.HERE, 2, 2);

    private static final BlockIndex INDEX = new BlockIndex(
            List.of(new BlockIndex.Block(0, 100, 10, 14, 900, -5), new BlockIndex.Block(100, 200, 14, 20, 1_001, 6)),
            List.of(new BlockIndex.Abort(7, 1, 15)));

    record Form(String name, Object value, Supplier<byte[]> encoder, Function<byte[], Object> decoder) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Form> forms() {
        Manifest.Page page = MANIFEST.pages().getLast();
        List<ObjectAddress> pages =
                MANIFEST.pages().stream().map(Manifest.Page::address).toList();
        return Stream.of(
                new Form(
                        "index",
                        INDEX,
                        INDEX::encode,
                        bytes -> BlockIndex.decode(bytes, Samples.segment(Samples.HERE, 1))),
                new Form(
                        "page",
                        page,
                        () -> ManifestCodec.encode(page),
                        bytes -> ManifestCodec.decodePage(bytes, page.address())),
                new Form(
                        "manifest",
                        new ManifestCodec.Root(ADDRESS, pages, MANIFEST.tail(), MANIFEST.epochs()),
                        () -> ManifestCodec.encode(MANIFEST, Samples.URL),
                        bytes -> ManifestCodec.decodeRoot(bytes, ADDRESS)));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void theSampleOfVersionOneIsReadAndWritten(Form form) throws IOException {
        Path golden = Path.of("../../broker/tiers/src/test/resources/format/version-1." + form.name + ".base64");
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.createDirectories(golden.getParent());
            Files.writeString(
                    golden, Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(form.encoder.get()) + "\n");
        }
        byte[] sample = Base64.getMimeDecoder().decode(Files.readString(golden));

        assertThat(form.decoder.apply(sample)).isEqualTo(form.value);
        assertThat(form.encoder.get()).isEqualTo(sample);
    }

    @ParameterizedTest
    @MethodSource("forms")
    void everyTruncationIsDamage(Form form) {
        byte[] whole = form.encoder.get();

        for (int length = 0; length < whole.length; length++) {
            assertDamaged(form, Arrays.copyOf(whole, length));
            assertDamaged(form, withChecksum(Arrays.copyOf(whole, length)));
        }
    }

    @ParameterizedTest
    @MethodSource("forms")
    void everyCorruptionIsDamage(Form form) {
        Random random = new Random(1);

        for (int i = 0; i < Corruption.count(500); i++) assertDamaged(form, Corruption.of(form.encoder.get(), random));
    }

    @ParameterizedTest
    @MethodSource("forms")
    @Tag("slow")
    void corruptionWithAValidChecksumFailsInNoOtherWay(Form form) {
        Random random = new Random(2);
        int rejected = 0;

        for (int i = 0; i < Corruption.count(3_000); i++) {
            try {
                var _ = form.decoder.apply(withChecksum(Corruption.of(form.encoder.get(), random)));
            } catch (StoreFailure failure) {
                rejected++;
            }
        }

        assertThat(rejected).isPositive();
    }

    @ParameterizedTest
    @MethodSource("forms")
    void aNewerVersionIsNamed(Form form) {
        byte[] bytes = form.encoder.get();
        bytes[5] = 2;

        assertThatThrownBy(() -> form.decoder.apply(withChecksum(bytes)))
                .hasMessageContaining(Samples.URL + "/topics/")
                .hasMessageContaining("format version 2");
    }

    @Test
    void theIndexOfAnotherSegmentIsDamage() {
        assertThatThrownBy(() -> BlockIndex.decode(INDEX.encode(), Samples.segment(Samples.HERE, 0)))
                .hasMessageContaining("does not match the manifest");
    }

    @Test
    void aManifestInAMovedStoreRefersToThatStore() {
        var moved = ManifestCodec.decodeRoot(
                ManifestCodec.encode(MANIFEST, Samples.URL), new ObjectAddress("s3://moved", ADDRESS.key()));

        assertThat(moved.pages()).extracting(ObjectAddress::url).containsExactly("file:///source", "s3://moved");
        assertThat(moved.tail().getFirst().location().url()).isEqualTo("s3://moved");
    }

    @Test
    void pagesInTheWrongOrderAreDamage() {
        var root = ManifestCodec.decodeRoot(ManifestCodec.encode(MANIFEST, Samples.URL), ADDRESS);

        assertThatThrownBy(() -> root.with(MANIFEST.pages().reversed()))
                .isInstanceOf(StoreFailure.class)
                .hasMessageContaining("overlap");
    }

    @Test
    void aKeyHasAFixedForm() {
        ObjectKey key = new ObjectKey(Samples.HERE.directory(), 42, 3, 7, -2, ObjectKey.Kind.SEGMENT);

        assertThat(key)
                .hasToString("topics/AAAAAAAAAAEAAAAAAAAAAg/3/00000000000000000042-3-7-fffffffffffffffe.segment");
        assertThat(ObjectKey.parse(key.toString())).contains(key);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "owner",
                "topics/../3/00000000000000000042-3-7-fffffffffffffffe.segment",
                "topics/AAAAAAAAAAEAAAAAAAAAAg/3/99999999999999999999-3-7-fffffffffffffffe.segment",
                "topics/AAAAAAAAAAEAAAAAAAAAAg/3/00000000000000000042-3-07-fffffffffffffffe.segment",
                "topics/AAAAAAAAAAEAAAAAAAAAAg/3/00000000000000000042-3-7-fffffffffffffffe.segment.tmp"
            })
    void otherKeysAreNotParsed(String key) {
        assertThat(ObjectKey.parse(key)).isEmpty();
    }

    @Test
    void aCorruptKeyIsNotParsedOrParsedExactly() {
        Random random = new Random(3);

        for (int i = 0; i < Corruption.count(3_000); i++) {
            String key = new String(
                    Corruption.of(ADDRESS.key().getBytes(StandardCharsets.UTF_8), random), StandardCharsets.UTF_8);
            assertThat(ObjectKey.parse(key).map(ObjectKey::toString).orElse(key))
                    .isEqualTo(key);
        }
    }

    private static void assertDamaged(Form form, byte[] bytes) {
        assertThatThrownBy(() -> form.decoder.apply(bytes))
                .isInstanceOfSatisfying(
                        StoreFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(StoreFailure.Kind.DAMAGED_OBJECT));
    }

    private static byte[] withChecksum(byte[] bytes) {
        int end = bytes.length - Integer.BYTES;
        if (end >= 0) ByteBuffer.wrap(bytes).putInt(end, BatchHeader.checksum(ByteBuffer.wrap(bytes), 0, end));
        return bytes;
    }
}
