package io.chronik.iceberg;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.columns.FollowedRenames;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.schemas.InvalidPayloadException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The registry changes what stored rows mean, and no new record has their schema.
@Tag("slow")
class RegistryChangesTest {
    private static final String TEXT = "'string'";

    private final MemoryRegistry registry = new MemoryRegistry();
    private final TestTable t;

    RegistryChangesTest(@TempDir Path directory) {
        t = new TestTable(directory);
        t.topics.useRegistry(registry::respond);
    }

    @Test
    void aLateSchemaStopsATableThatHasMoreUnknownKeyIdsThanItRecords() throws InvalidPayloadException {
        // Given
        t.settings.put("chronik.iceberg.mode", "latest");
        registry.register("t-key", 1, TEXT);
        registry.register("unrelated", 200, "'long'");
        for (int id = 100; id < 180; id++) appendKey(id, "ann", false);
        t.round();
        registry.register("unrelated", 2, "'int'");
        t.round();

        // When
        registry.register("t-key", 179, TEXT);

        // Then
        assertThatThrownBy(t::round).isInstanceOf(TableStopped.class).hasMessageContaining("without their schema");
    }

    @ParameterizedTest
    @CsvSource({"latest,false", "latest,true", "append,false", "append,true"})
    void aPurgeErasesAKeyWhoseSchemaCameAfterItsRecord(String mode, boolean isInHeader) throws Exception {
        // Given
        t.settings.put("chronik.iceberg.mode", mode);
        appendKey(7, "bob", isInHeader);
        appendKey(7, "al", isInHeader);
        t.round();
        registry.register("t-key", 7, TEXT);

        // When
        List<String> warnings = t.committer.purge(
                "t", t.version().state().source(), new Job.Purge(Optional.empty(), Optional.of("bob")));

        // Then
        assertThat(t.rows("_offset")).containsExactly("1");
        assertThat(warnings).isEmpty();
    }

    @Test
    void latestRowsGetTheTextOfTheirKeysWithoutANewRecord() throws InvalidPayloadException {
        t.settings.put("chronik.iceberg.mode", "latest");
        appendKey(7, "al", false);
        t.round();

        registry.register("t-key", 7, TEXT);
        t.round();

        assertThat(t.rows("_key")).containsExactly("al");
    }

    @Test
    void rowsFollowARenameInTheBaseSubjectWhileTheTopicsOwnGoesOn() throws InvalidPayloadException {
        // Given
        registry.topicSettings.put("chronik.schema.subject.base", "t0");
        register("t0-value", 1, "{'name':'amount','type':'long'}");
        register("t-value", 2, "{'name':'amount','type':'long'},{'name':'n','type':'long','default':0}");
        commit(1, "{'amount':100}");
        commit(2, "{'amount':5,'n':1}");

        // When
        register("t0-value", 3, "{'name':'total','type':'long','aliases':['amount']}");
        commit(2, "{'amount':20,'n':1}");

        // Then
        assertThat(t.rows("total, amount")).containsExactly("100|-", "-|5", "-|20");
    }

    @Test
    void theStatusNamesAColumnWhoseRenameWasDeletedPermanently() throws InvalidPayloadException {
        // Given
        register("t-value", 1, "{'name':'amount','type':'long'}");
        register("t-value", 2, "{'name':'amount','type':'long','doc':'changes nothing'}");
        register("t-value", 3, "{'name':'total','type':'long','aliases':['amount']}");
        register("t-value", 4, "{'name':'net','type':'long','aliases':['total']}");
        commit(1, "{'amount':100}");
        registry.deletePermanently(2);
        commit(4, "{'net':7}");
        assertThat(notes()).isEmpty();

        // When
        registry.deletePermanently(3);
        commit(4, "{'net':8}");

        // Then
        assertThat(t.rows("net")).containsExactly("100", "7", "8");
        assertThat(notes()).singleElement().asString().contains("avro:1", "net");
        commit(1, "{'amount':200}");
        assertThat(notes()).hasSize(1);
        register("t-value", 5, "{'name':'net','type':'long','aliases':['amount']}");
        commit(5, "{'net':9}");
        assertThat(t.rows("net")).containsExactly("100", "7", "8", "200", "9");
        assertThat(notes()).isEmpty();
    }

    private List<String> notes() {
        return new FollowedRenames(t.version().state().decoding().columns()).problems();
    }

    private void register(String subject, int id, String fields) {
        registry.register(subject, id, "{'type':'record','name':'R','fields':[" + fields + "]}");
    }

    private void commit(int id, String json) throws InvalidPayloadException {
        t.topics.append("t", 0, new SimpleRecord(1L, registry.encode(id, json)));
        t.round();
    }

    private void appendKey(int id, String name, boolean isInHeader) throws InvalidPayloadException {
        byte[] key = MemoryRegistry.encode(id, TEXT, "'" + name + "'");
        byte[] value = "{}".getBytes(UTF_8);
        Header[] headers = {new RecordHeader("__key_schema_id", Arrays.copyOf(key, 5))};
        t.topics.append(
                "t",
                0,
                isInHeader
                        ? new SimpleRecord(1, Arrays.copyOfRange(key, 5, key.length), value, headers)
                        : new SimpleRecord(1, key, value));
    }
}
