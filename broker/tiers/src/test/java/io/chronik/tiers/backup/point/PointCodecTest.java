package io.chronik.tiers.backup.point;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.ClusterImage;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.backup.point.BackupPoint.Secrets;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32C;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `-Dtest.scale=N` fuzzes N times as long.
class PointCodecTest {
    private static final int SCALE = Integer.getInteger("test.scale", 1);
    private static final int PLAIN_AT = 10;

    @TempDir
    private Path directory;

    private final BackupPoint point = pointOf(SampleImages.secured());

    @Test
    void withTheKeyAPointComesBackWhole() {
        assertThat(PointCodec.decode(encode(key()), key(), "p")).isEqualTo(point);
    }

    @Test
    void theSampleOfVersionOneIsStillRead() throws IOException {
        Path golden = Path.of("../../broker/tiers/src/test/resources/backup/version-1.point.base64");
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.createDirectories(golden.getParent());
            Files.writeString(
                    golden, Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(encode(key())) + "\n");
        }

        assertThat(PointCodec.decode(Base64.getMimeDecoder().decode(Files.readString(golden)), key(), "p"))
                .isEqualTo(point);
    }

    @Test
    void withoutTheKeyEverythingButTheSecretsIsRead() {
        BackupPoint read = PointCodec.decode(encode(key()), null, "p");

        assertThat(read.secrets()).isEqualTo(Secrets.LOCKED);
        assertThat(SplitImage.hasSecrets(read.image())).isFalse();
        assertThat(read.image().tiers()).isEqualTo(point.image().tiers());
        assertThat(read.image().security().acls()).hasSize(1);
        assertThat(read.image().links().link("old")).isPresent();
        assertThat(read.image().configOf(ClusterImage.ALL_NODES)).containsOnlyKeys("log.retention.ms");
    }

    @Test
    void noSecretIsStoredInTheClear() throws IOException {
        for (byte[] bytes : List.of(encode(key()), encode(null))) {
            byte[] plain =
                    new InflaterInputStream(new ByteArrayInputStream(bytes, PLAIN_AT, bytes.length)).readAllBytes();
            String visible = new String(bytes, ISO_8859_1) + new String(plain, ISO_8859_1);

            assertThat(visible).contains("User:ann");
            for (String secret : SampleImages.SECRETS) {
                assertThat(visible).doesNotContain(secret, Base64.getEncoder().encodeToString(secret.getBytes(UTF_8)));
            }
        }
    }

    @Test
    void aPointWithoutAKeySaysWhetherItLacksSecrets() {
        byte[] unsecured = PointCodec.encode(pointOf(SampleImages.plain()), null, new Random(1));

        assertThat(PointCodec.decode(encode(null), null, "p").secrets()).isEqualTo(Secrets.OMITTED);
        assertThat(PointCodec.decode(unsecured, null, "p").secrets()).isEqualTo(Secrets.NONE);
    }

    @Test
    void aWrongKeyIsNamed() {
        BackupKey other = BackupKey.read(SampleImages.keyFile(directory, SampleImages.KEY_TEXT + "x"));

        assertThatThrownBy(() -> PointCodec.decode(encode(key()), other, "p"))
                .hasMessageStartingWith("wrong backup key");
    }

    @Test
    void aPointThatWasReplacedByOneWithoutAKeyIsRejected() {
        assertThatThrownBy(() -> PointCodec.decode(encode(null), key(), "p"))
                .hasMessageContaining("written without a key");
    }

    @Test
    void aValidPlainPartFromAnotherPointIsRejected() {
        // Given
        byte[] real = encode(key());
        byte[] other = PointCodec.encode(pointOf(SampleImages.plain()), null, new Random(1));
        ByteArrayOutputStream spliced = new ByteArrayOutputStream();
        spliced.write(other, 0, plainEnd(other));
        spliced.write(real, plainEnd(real), real.length - plainEnd(real));
        byte[] altered = withValidChecksum(spliced.toByteArray());

        // Then
        assertThat(PointCodec.decode(altered, null, "p").image().security().acls())
                .isEmpty();
        assertThatThrownBy(() -> PointCodec.decode(altered, key(), "p")).hasMessageContaining("was altered");
    }

    @Test
    void everyTruncationAndEveryChangedByteIsDamage() {
        byte[] bytes = encode(key());
        for (int at = 0; at < bytes.length; at++) {
            byte[] changed = bytes.clone();
            changed[at] ^= 0x10;
            for (byte[] bad : List.of(changed, Arrays.copyOf(bytes, at))) {
                assertThatThrownBy(() -> PointCodec.decode(bad, null, "p")).isInstanceOf(StoreFailure.class);
            }
        }
    }

    @Test
    void damageBehindAValidChecksumIsStillAnOrdinaryFailure() {
        BackupKey key = key();
        byte[] bytes = encode(key);
        Random random = new Random(37);
        for (int round = 0; round < 500 * SCALE; round++) {
            byte[] changed = bytes.clone();
            changed[random.nextInt(changed.length - Integer.BYTES)] ^= (byte) (1 + random.nextInt(255));
            byte[] bad = withValidChecksum(changed);

            assertThatThrownBy(() -> PointCodec.decode(bad, key, "p"))
                    .isInstanceOfAny(StoreFailure.class, BackupFailure.class);
            try {
                assertThat(PointCodec.decode(bad, null, "p").image().tiers())
                        .isEqualTo(point.image().tiers());
            } catch (StoreFailure | BackupFailure rejected) {
                assertThat(rejected).hasMessageStartingWith("p ");
            }
        }
    }

    @Test
    void aRenewalIsReadBackAndRejectsEveryTruncation() {
        Renewal renewal = new Renewal(new PointId(1, 2, 3, -4, true), 5);
        byte[] bytes = renewal.encode();

        assertThat(HexFormat.of().formatHex(bytes))
                .startsWith("434842520001" + "0000000000000001" + "0000000000000002" + "0000000000000003" + "fffffffc"
                        + "0000000000000005");
        assertThat(Renewal.decode(bytes, "r")).isEqualTo(renewal);
        assertThat(PointId.ofKey(renewal.point().key())).contains(renewal.point());
        for (int length = 0; length < bytes.length; length++) {
            byte[] cut = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> Renewal.decode(cut, "r")).isInstanceOf(StoreFailure.class);
        }
    }

    @Test
    void theKeyIsTheSameHoweverAnEditorSavedIt() throws IOException {
        Path utf16 = Files.writeString(directory.resolve("utf16"), SampleImages.KEY_TEXT + "\r\n", UTF_16);
        Path marked = SampleImages.keyFile(directory, "\ufeff" + SampleImages.KEY_TEXT + "\r\n");

        assertThat(List.of(utf16, marked))
                .allSatisfy(
                        file -> assertThat(BackupKey.read(file).fingerprint()).isEqualTo(key().fingerprint()));
    }

    @Test
    void aShortOrMissingKeyIsRejected() {
        assertThatThrownBy(() -> BackupKey.read(SampleImages.keyFile(directory, "hunter2\n")))
                .hasMessageContaining("has 7 characters");
        assertThatThrownBy(() -> BackupKey.read(directory.resolve("none"))).hasMessageContaining("no such file");
    }

    @Test
    void theDetailsFollowTheBytesThatEarlierReleasesRead() {
        PointDetails details = new PointDetails(
                3,
                Map.of("log.retention.ms", "-1"),
                true,
                Map.of(new PartitionKey(SampleImages.ORDERS, 1), new PointDetails.Traits(true, 7)));
        byte[] old = encode(key());
        int plainStart = 10;
        int plainEnd = plainStart + ByteBuffer.wrap(old).getInt(plainStart - Integer.BYTES);

        byte[] bytes = PointCodec.encode(point.with(point.image(), point.completeMs(), details), key(), new Random(1));

        assertThat(Arrays.copyOfRange(bytes, plainStart, plainEnd))
                .isEqualTo(Arrays.copyOfRange(old, plainStart, plainEnd));
        assertThat(PointCodec.decode(bytes, key(), "point").details()).isEqualTo(details);
        assertThat(PointCodec.decode(old, key(), "point").details()).isEqualTo(PointDetails.NONE);
    }

    private static BackupPoint pointOf(ClusterImage image) {
        return new BackupPoint(
                "cluster", 1, 2_000, image, Map.of(SampleImages.ORDERS, List.of(1_000L, 1_500L)), Secrets.INCLUDED);
    }

    private BackupKey key() {
        return BackupKey.read(SampleImages.keyFile(directory, SampleImages.KEY_TEXT));
    }

    private byte[] encode(@Nullable BackupKey key) {
        return PointCodec.encode(point, key, new Random(1));
    }

    private static int plainEnd(byte[] bytes) {
        return PLAIN_AT + ByteBuffer.wrap(bytes).getInt(PLAIN_AT - Integer.BYTES);
    }

    private static byte[] withValidChecksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, bytes.length - Integer.BYTES);
        ByteBuffer.wrap(bytes).putInt(bytes.length - Integer.BYTES, (int) crc.getValue());
        return bytes;
    }
}
