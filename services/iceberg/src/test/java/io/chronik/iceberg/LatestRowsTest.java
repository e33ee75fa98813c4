package io.chronik.iceberg;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.iceberg.state.TableStopped;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.SchemaType;
import io.chronik.sql.table.MemorySubject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LatestRowsTest {
    private final Path directory;
    private final TestTable t;
    private final MemorySubject keys = new MemorySubject("t-key");

    LatestRowsTest(@TempDir Path directory) {
        this.directory = directory;
        t = new TestTable(directory);
        t.topics.useRegistry(keys::respond);
        t.settings.put("chronik.iceberg.mode", "latest");
    }

    @Test
    @Tag("slow")
    void theTableFollowsUpdatesAndDeletesThroughMergesAndADamagedCache() throws IOException {
        Random random = new Random(1);
        Map<String, String> model = new HashMap<>();
        for (int n = 1; n <= 120; n++) {
            String key = "k" + random.nextInt(15);
            boolean deletes = random.nextInt(4) == 0;
            t.topics.append("t", random.nextInt(2), n, key, deletes ? null : "{\"n\":" + n + "}");
            if (deletes) model.remove(key);
            else model.put(key, key + "|" + n);
            if (n % 10 != 0) continue;
            t.commit("{'n':0}");
            assertThat(t.rows("_key, n")).containsExactlyInAnyOrderElementsOf(model.values());
            assertThat(t.version().rows()).isEqualTo(model.size());
            try (Stream<Path> cached = Files.list(directory.resolve("keys/" + t.topic.id()))) {
                Files.writeString(cached.findFirst().orElseThrow(), "damaged");
            }
        }
        assertThat(t.version().files()).isLessThan(16);
    }

    @Test
    @Tag("slow")
    void aTombstoneBeatsAnOlderRecordThatABacklogBringsLater() {
        for (int i = 0; i < 9; i++) t.topics.append("t", 0, i, "other", "{}");
        t.topics.append("t", 0, 10, "moved", "{}");
        t.topics.append("t", 1, 11, "moved", null);
        t.maxOffsets = 1;
        for (int i = 0; i < 10; i++) t.round();
        assertThat(t.rows("_key, _offset")).containsExactly("other|8");
    }

    @Test
    @Tag("slow")
    void aKeyIsTheSameUnderAnotherSchemaIdAlsoIfItsSchemaCameLate() throws InvalidPayloadException {
        // Given
        keys.status = 404;
        appendKey("", "ann", 1);
        appendKey("", "bob", 1);
        t.round();

        // When
        keys.status = 200;
        appendKey(",'doc':'again'", "ann", 2);
        t.round();

        // Then
        assertThat(t.rows("_key, n")).containsExactly("{\"name\":\"bob\"}|1", "{\"name\":\"ann\"}|2");
    }

    @Test
    @Tag("slow")
    void keysThatTurnOutToBeTheSameStopTheTable() throws InvalidPayloadException {
        keys.status = 404;
        appendKey("", "ann", 1);
        appendKey(",'doc':'again'", "ann", 2);
        t.round();

        keys.status = 200;

        assertThatThrownBy(t::round).isInstanceOf(TableStopped.class).hasMessageContaining("without their schema");
    }

    @Test
    @Tag("slow")
    void anIdThatMeansAnotherKeySchemaStopsTheTable() throws InvalidPayloadException {
        appendKey("", "ann", 1);
        t.round();

        var other = new MemorySubject("t-key");
        byte[] key = other.encode(SchemaType.AVRO, "'string'", "'bob'");
        t.topics.useRegistry(other::respond);
        t.topics.append("t", 0, new SimpleRecord(1, key, "{}".getBytes(UTF_8)));

        assertThatThrownBy(t::round).isInstanceOf(TableStopped.class).hasMessageContaining("another schema");
    }

    private void appendKey(String attributes, String name, int n) throws InvalidPayloadException {
        String schema = "{'type':'record','name':'K','fields':[{'name':'name','type':'string'" + attributes + "}]}";
        byte[] key = keys.encode(SchemaType.AVRO, schema, "{'name':'" + name + "'}");
        t.topics.append("t", 0, new SimpleRecord(n, key, ("{\"n\":" + n + "}").getBytes(UTF_8)));
    }

    @Test
    void compactionThatOvertakesTheTableStopsIt() {
        t.round();
        t.cleanEndOffset = 1;
        assertThatThrownBy(() -> t.commit("{}"))
                .isInstanceOf(TableStopped.class)
                .hasMessageContaining("may lack updates and deletes");
    }
}
