package io.chronik.iceberg.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.protocol.extension.RecordCodec;
import org.junit.jupiter.api.Test;

class HeadFormatTest {
    /// Stored tables have this. A change needs a new format, and must still read it.
    private static final String FORMAT_1 = """
            {"source":{"topic":"t","topicId":"AAAAAAAAAAAAAAAAAAAAAQ","mode":"append","location":"s3://b/t"},
            "version":{"metadataLocation":"s3://b/t/m.json","isExternal":false,"state":{"format":1,
            "source":{"topic":"t","topicId":"AAAAAAAAAAAAAAAAAAAAAQ","mode":"append","location":"s3://b/t"},
            "commit":2,"records":5,"progress":{"positions":{"0":{"endOffset":6,"originOffset":7,"originEpoch":1,
            "last":{"offset":4,"crc32c":-9},"compactedEnd":3}},"missedOffsets":1,"missedMs":8},
            "decoding":{"columns":{"stored":[{"id":12,"member":"N","label":"N_1","type":"LONG","children":[]}],
            "wanted":[{"id":0,"member":"N","label":"N_1","type":"DECIMAL(38,2)","children":[]}],
            "frozen":[0],"lastId":12,"isStale":true},"bases":[{"subject":"t-value","latestId":3}],"errorRecords":1,
            "obstacle":"x"}},"rows":5,"files":1,"bytes":99,"snapshots":2,"lastCommitMs":10}}""".replace("\n", "");

    @Test
    void format1IsReadAndWrittenBack() {
        Head head = RecordCodec.read(Head.class, FORMAT_1.getBytes(UTF_8));
        assertThat(RecordCodec.write(Head.class, head)).asString(UTF_8).isEqualTo(FORMAT_1);
        assertThat(head.version().orElseThrow().state().decoding().columns().all())
                .map(field -> field.id() + field.label())
                .containsExactly(
                        "1_kafka_partition",
                        "2_offset",
                        "3_timestamp",
                        "4_key",
                        "5_value",
                        "6_raw",
                        "7_error",
                        "8_raw_key",
                        "9_headers",
                        "12N_1");
    }
}
