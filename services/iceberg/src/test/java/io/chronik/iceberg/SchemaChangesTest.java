package io.chronik.iceberg;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.iceberg.commit.RoundOutcome;
import io.chronik.iceberg.state.LogOrigin;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.protocol.RegistryResponse;
import io.chronik.sql.table.MemorySubject;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.iceberg.Snapshot;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SchemaChangesTest {
    private final MemorySubject subject = new MemorySubject("t-value");
    private final TestTable t;

    SchemaChangesTest(@TempDir Path directory) {
        t = new TestTable(directory);
        t.topics.useRegistry(subject::respond);
    }

    private void commit(String type, String value) throws InvalidPayloadException {
        t.topics.append(
                "t",
                0,
                new SimpleRecord(
                        1L,
                        subject.encode(
                                SchemaType.AVRO,
                                "{'type':'record','name':'R','fields':[{'name':'v','type':" + type + "}]}",
                                "{'v':" + value + "}")));
        t.round();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'string' | 'é' | 'bytes' | 'a' | binary | \\xC3\\xA9 a",
                "'bytes' | 'a' | 'string' | '€' | string | a €",
                "'int' | 1 | {'type':'int','logicalType':'date'} | '1970-01-03' | date | 1970-01-02 1970-01-03",
                "'long' | 1 | 'double' | 2.5 | double | 1.0 2.5",
                "'long' | 1 | 'string' | 'x' | string | 1 x"
            })
    void aColumnFollowsItsDeclaredType(String from, String old, String to, String added, String type, String rows)
            throws Exception {
        commit(from, old);
        commit(to, added);
        assertThat(t.type("v")).isEqualTo(type);
        assertThat(String.join(" ", t.rows("v"))).isEqualTo(rows);

        long commits = t.version().state().commit();
        commit(from, old);
        assertThat(t.version().state().commit()).as("no further rewrite").isEqualTo(commits + 1);
    }

    @Test
    void recordsThatCameBeforeTheirSchemaAreDecodedLater() throws Exception {
        subject.status = 404;
        commit("'long'", "1");
        subject.status = 200;
        commit("'long'", "2");
        assertThat(t.rows("v, _error")).containsExactly("1|-", "2|-");
    }

    @Test
    void aConversionKeepsTheValuesOfADeletedSchema() throws Exception {
        commit("'long'", "1");
        subject.status = 404;
        t.commit("{'v':2.5}");

        assertThat(t.rows("v")).containsExactly("1.0", "2.5");
    }

    @Test
    void aKeyStaysTheSameWhenItsSchemaArrivesOrChanges() throws Exception {
        MemorySubject keys = new MemorySubject("t-key");
        t.topics.useRegistry(keys::respond);
        t.settings.put("chronik.iceberg.mode", "latest");
        keys.status = 404;
        for (String type : List.of("'int'", "'int'", "'long'")) {
            t.topics.append(
                    "t", 0, new SimpleRecord(1L, keys.encode(SchemaType.AVRO, type, "7"), "{}".getBytes(UTF_8)));
            t.round();
            keys.status = 200;
        }
        assertThat(t.rows("_key, _offset")).containsExactly("7|2");
    }

    private void append(SchemaType type, String schema, String json) throws InvalidPayloadException {
        t.topics.append("t", 0, new SimpleRecord(1L, subject.encode(type, schema, json)));
    }

    private void commitRecord(String fields, String json) throws InvalidPayloadException {
        append(SchemaType.AVRO, "{'type':'record','name':'R','fields':[" + fields + "]}", json);
        t.round();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void renamesAndOptionalFieldsChangeOnlyMetadata(boolean allowsFormat2) throws Exception {
        // Given
        t.allowsFormat2 = allowsFormat2;
        String items =
                "{'name':'items','type':{'type':'array','items':{'type':'record','name':'I','fields':[{'type':'long',$}]}}},";
        commitRecord(items.replace("$", "'name':'q'") + "{'name':'amt','type':'int'}", "{'items':[{'q':1}],'amt':100}");
        String first = t.objects(".parquet").getFirst();
        String renamed = items.replace("$", "'name':'qty','aliases':['q']")
                + "{'name':'amount','type':'long','aliases':['amt']},{'name':'note','type':['null','string'],'default':null}";

        // When
        commitRecord(renamed, "{'items':[{'qty':2}],'amount':5}");

        // Then
        assertThat(t.rows("items[1].qty, amount, note")).containsExactly("1|100|-", "2|5|-");
        assertThat(t.table().snapshots()).map(Snapshot::operation).containsExactly("append", "append");
        assertThat(t.table().newScan().planFiles())
                .anyMatch(task -> task.file().location().endsWith(first));
        assertThat(t.version().state().format()).isEqualTo(allowsFormat2 ? 2 : 1);
        for (int i = 0; i < 6; i++) commitRecord(renamed, "{'items':[],'amount':0}");
        assertThat(t.version().files()).as("merged").isOne();
        assertThat(t.rows("items[1].qty, amount")).startsWith("1|100", "2|5");
    }

    @Test
    void rowsThatARenameDoesNotApplyToKeepTheirName() throws Exception {
        t.commit("{'amt':7}");
        long seen = t.snapshotId();
        commitRecord("{'name':'amt','type':'long'}", "{'amt':100}");
        commitRecord("{'name':'amount','type':'long','aliases':['amt']}", "{'amount':5}");

        assertThat(t.rows("amt, amount, _value")).containsExactly("7|-|-", "-|100|-", "-|5|-");
        assertThatThrownBy(() -> t.appendedSince(seen, "amt")).hasMessageContaining("ancestor");
    }

    @Test
    void olderRowsGetADefaultInStepsWhileCommitsGoOn() throws Exception {
        // Given
        t.settings.put(TableSettings.MAX_REWRITE, "0");
        t.round();
        long seen = t.snapshotId();
        for (int i = 0; i < 4; i++) {
            append(SchemaType.PROTOBUF, "syntax='proto3'; message M { int32 a = 1; string b = 2; }", "{'a':1,'b':'x'}");
            t.round();
        }

        // When
        append(
                SchemaType.PROTOBUF,
                "syntax='proto3'; message M { int32 b = 1; string a = 2; int32 c = 3; }",
                "{'b':2,'a':'y','c':3}");
        t.step(t.committer);

        // Then
        assertThat(t.version().state().decoding().conversion()).isPresent();
        assertThat(t.rows("b, a")).containsExactly("1|x", "1|x", "1|x", "1|x", "2|y");
        t.round();
        assertThat(t.rows("b, a, c"))
                .containsExactly("1|x|0", "1|x|0", "1|x|0", "1|x|0", "2|y|3")
                .isEqualTo(t.appendedSince(seen, "b, a, c"));
    }

    @Test
    void aValueThatALaterVersionReplacesStaysAsTheRawValue() throws Exception {
        String field = "{'name':'e','type':{'type':'enum','name':'E','default':'A','symbols':";
        commitRecord(field + "['A','B']}}", "{'e':'A'}");
        commitRecord(field + "['A','B']}}", "{'e':'B'}");
        commitRecord(field + "['A']}}", "{'e':'A'}");
        commitRecord(field + "['A']}},{'name':'n','type':'int','default':1}", "{'e':'A','n':2}");

        assertThat(t.rows("e, n, _value")).containsExactly("A|1|-", "A|1|{\"e\":\"B\"}", "A|1|-", "A|2|-");
    }

    @Test
    void aDefaultNeverReplacesAValueAfterTheVersionThatRenamedItIsDeleted() throws Exception {
        String amount = "{'name':'amount','type':'long','default':0}";
        commitRecord("{'name':'amt','type':'long'}", "{'amt':100}");
        commitRecord(amount.replace("}", ",'aliases':['amt']}"), "{'amount':4}");
        commitRecord(amount, "{'amount':5}");
        listVersions("[1,3,4]");

        commitRecord(amount + ",{'name':'c','type':'string','default':'NO'}", "{'amount':6,'c':'x'}");

        assertThat(t.rows("amount")).containsExactly("100", "4", "5", "6");
    }

    @Test
    void aRenameThatTheRegistryLosesAndGetsAgainKeepsAllValues() throws Exception {
        String old = "{'name':'x','type':'long'}";
        String renamed = "{'name':'y','type':'long','aliases':['x']}";
        commitRecord(old, "{'x':1}");
        commitRecord(renamed, "{'y':2}");
        listVersions("[1]");
        commitRecord(old, "{'x':3}");
        listVersions("[1,2]");

        commitRecord(renamed, "{'y':4}");

        assertThat(t.rows("y")).containsExactly("1", "2", "3", "4");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTableStopsWhileAnIdMeansAnotherSchemaThanInItsRows(boolean getsRecords) throws Exception {
        // Given
        String fields = "{'name':'x','type':'long'},{'name':'y','type':'long'}";
        commitRecord(fields, "{'x':1,'y':2}");
        if (getsRecords)
            append(SchemaType.AVRO, "{'type':'record','name':'R','fields':[" + fields + "]}", "{'x':3,'y':4}");
        MemorySubject swapped = new MemorySubject("t-value");
        var _ = swapped.encode(
                SchemaType.AVRO,
                "{'type':'record','name':'R','fields':[{'name':'y','type':'long'},{'name':'x','type':'long'}]}",
                "{'x':0,'y':0}");

        // When
        t.topics.useRegistry(swapped::respond);

        // Then
        assertThatThrownBy(t::round).isInstanceOf(TableStopped.class).hasMessageContaining("another schema");
        t.topics.useRegistry(subject::respond);
        t.round();
        assertThat(t.rows("x")).isEqualTo(getsRecords ? List.of("1", "3") : List.of("1"));
    }

    private void listVersions(String json) {
        t.topics.useRegistry(request -> request.path().equals(List.of("subjects", "t-value", "versions"))
                ? RegistryResponse.ok(json)
                : subject.respond(request));
    }

    private void loseVersion2(String versions) {
        t.topics.useRegistry(request -> request.path().equals(List.of("subjects", "t-value", "versions"))
                ? RegistryResponse.ok(versions)
                : request.path().contains("2")
                        ? RegistryResponse.error(40403, "Schema not found")
                        : subject.respond(request));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "[1] | a | 'type':'long'",
                "[1,3] | b | 'type':'double','aliases':['a']",
                "[1,3] | b | 'type':'long','default':0",
                "[1,3] | c | 'type':'double','aliases':['a','b']"
            })
    void aColumnStaysWholeWhenTheRegistryLosesItsRename(String versions, String name, String rest) throws Exception {
        commitRecord("{'name':'a','type':'long'}", "{'a':100}");
        commitRecord("{'name':'b','type':'long','aliases':['a']}", "{'b':5}");
        loseVersion2(versions);

        commitRecord("{'name':'" + name + "'," + rest + "}", "{'" + name + "':1}");

        assertThat(t.rows(name + "::BIGINT")).containsExactly("100", "5", "1");
    }

    @Test
    void aRestoreCanLoseTheVersionThatAConversionLeadsTo() throws Exception {
        t.settings.put(TableSettings.MAX_REWRITE, "0");
        for (int i = 0; i < 4; i++) commitRecord("{'name':'a','type':'long'}", "{'a':1}");
        append(
                SchemaType.AVRO,
                "{'type':'record','name':'R','fields':[{'name':'b','type':'double','aliases':['a']},{'name':'n','type':'int','default':1}]}",
                "{'b':2.5,'n':2}");
        assertThat(t.step(t.committer)).isInstanceOf(RoundOutcome.Converting.class);

        loseVersion2("[1]");
        t.topics.create("t", 2);
        t.clusterId = "second";
        t.restore = Optional.of(new LogOrigin.Restore(1, 1, "first", false, List.of(), List.of(), List.of()));
        commitRecord("{'name':'a','type':'long'}", "{'a':3}");

        assertThat(t.rows("a")).containsExactlyInAnyOrder("1", "1", "1", "1", "3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rowsOfALostSchemaFollowARenameThroughAConversion(boolean allowsFormat2) throws Exception {
        t.allowsFormat2 = allowsFormat2;
        commitRecord("{'name':'a','type':'long'}", "{'a':1}");
        commitRecord("{'name':'a','type':'int'}", "{'a':2}");
        loseVersion2("[1,3]");
        commitRecord(
                "{'name':'b','type':'double','aliases':['a']},{'name':'n','type':'int','default':1}",
                "{'b':3.5,'n':2}");

        assertThat(t.rows("b")).containsExactly("1.0", "2.0", "3.5");
    }

    /// SQL adds the first four, and the others need the decoder.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'string' | 'l\\u0027é' | l'é",
                "'long' | -7 | -7",
                "'float' | 0.1 | 0.1",
                "'boolean' | true | true",
                "'string' | 'a\\u0022b' | a\"b",
                "{'type':'int','logicalType':'date'} | 1 | 1970-01-02",
                "{'type':'array','items':'int'} | [1] | [1]"
            })
    void onlyRowsOfEarlierVersionsGetADefault(String type, String json, String expected) throws Exception {
        t.commit("{'n':0}");
        commitRecord("{'name':'n','type':'int'}", "{'n':1}");
        String added = "{'name':'d','type':[" + type + ",'null'],'default':" + json + "}";

        commitRecord("{'name':'n','type':'int'}," + added, "{'n':2,'d':null}");
        commitRecord(
                "{'name':'n','type':'double'}," + added + ",{'name':'e','type':'int','default':1}",
                "{'n':3.5,'d':null,'e':2}");

        assertThat(t.rows("n, d, e")).containsExactly("0.0|-|-", "1.0|" + expected + "|1", "2.0|-|1", "3.5|-|2");
    }

    @Test
    void olderRowsGetANestedDefault() throws Exception {
        String field = "{'name':'s','type':{'type':'record','name':'S','fields':[{'name':'a','type':'int'}$]}}";
        commitRecord(field.replace("$", ""), "{'s':{'a':1}}");
        commitRecord(field.replace("$", ",{'name':'b','type':'int','default':7}"), "{'s':{'a':2,'b':3}}");
        assertThat(t.rows("s.a, s.b")).containsExactly("1|7", "2|3");
    }
}
