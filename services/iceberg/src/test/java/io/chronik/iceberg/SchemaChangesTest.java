package io.chronik.iceberg;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.iceberg.commit.Committer;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.SchemaType;
import io.chronik.sql.table.MemorySubject;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    void aRewriteKeepsTheValuesOfADeletedSchema() throws Exception {
        commit("'long'", "1");
        subject.status = 404;
        t.commit("{'v':2.5}");
        assertThat(t.rows("v")).containsExactly("1", "-");
        assertThat(t.version().state().decoding().obstacle()).isPresent();
        subject.status = 200;
        t.round(new Committer(t));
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
}
