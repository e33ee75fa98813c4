package io.chronik.registry.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.schemas.SchemaReference;
import io.chronik.schemas.SchemaType;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ChangeCodecTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final UUID GUID = UUID.fromString("80112233-4455-6677-8899-aabbccddeeff");
    private static final SubjectName SUBJECT = new SubjectName(".test", "a/注文");
    private static final SchemaContent CONTENT = new SchemaContent(
            SchemaType.PROTOBUF,
            "message M {}\r\n",
            List.of(new SchemaReference("b.proto", "b", 3)),
            "{\"sensitive\":[\"s\"]}",
            "{\"enableAt\":\"ALL\"}");

    private static final List<Change> SAMPLES = samples();

    /// Records as released versions have written them. Add lines for a new format, and never change these.
    @Test
    void storedRecordsKeepTheirMeaningAndTheirBytes() throws IOException {
        List<String> stored;
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("records.txt"))) {
            stored = new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }

        assertThat(stored.stream().map(line -> ChangeCodec.decode(fromHex(line))))
                .isEqualTo(SAMPLES);
        assertThat(SAMPLES.stream().map(change -> toHex(ChangeCodec.encode(change))))
                .isEqualTo(stored);
    }

    @Test
    void anOptionalConfigKeyIsStoredSoThatNodesWithoutItSkipIt() {
        // Given
        Change change = new Change.SetConfig(
                SUBJECT,
                new Config(Map.of(RegistrySetting.VALIDATE_NEW_SCHEMAS, "false", RegistrySetting.ALIAS, "other")));

        // When
        LogRecord record = ChangeCodec.encode(change);

        // Then
        assertThat(ChangeCodec.decode(record)).isEqualTo(change);
        BinaryFieldReader in = new BinaryFieldReader(Objects.requireNonNull(record.value()));
        assertThat(in.int8()).isEqualTo((byte) 1);
        List<String> entries = new ArrayList<>();
        for (int left = in.int32(); left > 0; left--) entries.add(in.string() + ":" + in.string());
        assertThat(entries).containsExactly("ALIAS:\0VALIDATE_NEW_SCHEMAS=false", "ALIAS:", "ALIAS:other");
    }

    @Test
    void aTruncatedOrExtendedRecordIsUnreadable() {
        for (Change change : SAMPLES) {
            LogRecord record = ChangeCodec.encode(change);
            for (int length = 0; length <= record.key().length + 1; length++) {
                if (length != record.key().length)
                    assertUnreadable(Arrays.copyOf(record.key(), length), record.value());
            }
            byte[] value = record.value();
            for (int length = 0; value != null && length <= value.length + 1; length++) {
                if (length != value.length) assertUnreadable(record.key(), Arrays.copyOf(value, length));
            }
        }
    }

    @Test
    void aRecordOfANewerReleaseAsksForAnUpgrade() {
        for (String record : List.of("06000000012e 0100000001", "05000000012e 0200000001")) {
            assertThatThrownBy(() -> ChangeCodec.decode(fromHex(record))).hasMessageContaining("upgrade this node");
        }
    }

    @Test
    void aCorruptRecordFailsOnlyAsUnreadable() {
        Random random = new Random(1);
        int unreadable = 0;
        for (int i = 0; i < 2_000 * Integer.getInteger("test.scale", 1); i++) {
            LogRecord record = ChangeCodec.encode(SAMPLES.get(random.nextInt(SAMPLES.size())));
            byte[] value = record.value();
            byte[] bytes = value != null && random.nextBoolean() ? value : record.key();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            try {
                RegistryState.EMPTY.apply(List.of(record));
            } catch (UnreadableRecordException e) {
                unreadable++;
            }
        }
        assertThat(unreadable).isPositive();
    }

    private static List<Change> samples() {
        ContextualId id = new ContextualId(".test", 258);
        List<Change> changes = new ArrayList<>(List.of(
                new Change.SetLastId(".", Integer.MAX_VALUE),
                new Change.SetSchema(id, new Schema(".test", 258, GUID, new UUID(1, 2), CONTENT)),
                new Change.SetSchema(id, null),
                new Change.SetVersion(SUBJECT, 7, new Version(7, 258, GUID, 1_800_000_000_000L, true)),
                new Change.SetVersion(SUBJECT, 7, null),
                new Change.SetConfig(
                        SubjectName.GLOBAL,
                        new Config(
                                EnumSet.range(RegistrySetting.COMPATIBILITY_LEVEL, RegistrySetting.OVERRIDE_RULE_SET)
                                        .stream()
                                        .collect(Collectors.toMap(key -> key, key -> "v")))),
                new Change.SetConfig(SUBJECT, Config.EMPTY),
                new Change.SetMode(SUBJECT, null)));
        for (Mode mode : Mode.values()) changes.add(new Change.SetMode(SubjectName.GLOBAL, mode));
        return changes;
    }

    private static void assertUnreadable(byte[] key, byte @Nullable [] value) {
        assertThatThrownBy(() -> ChangeCodec.decode(new LogRecord(key, value)))
                .isInstanceOf(UnreadableRecordException.class);
    }

    private static LogRecord fromHex(String line) {
        String[] parts = line.split(" ", 2);
        return new LogRecord(HEX.parseHex(parts[0]), parts[1].equals("null") ? null : HEX.parseHex(parts[1]));
    }

    private static String toHex(LogRecord record) {
        byte[] value = record.value();
        return HEX.formatHex(record.key()) + " " + (value == null ? "null" : HEX.formatHex(value));
    }
}
