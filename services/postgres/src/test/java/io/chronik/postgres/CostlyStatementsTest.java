package io.chronik.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.memory.ProcessBudget;
import io.chronik.net.TestPorts;
import io.chronik.postgres.wire.Replies.Fields;
import io.chronik.server.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Statements that cost far more than their size, on a node with real children. Each fails alone.
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class CostlyStatementsTest {
    private static final int NUMERIC = 1700;
    private static final int NUMERIC_ARRAY = 1231;

    private static TestCluster cluster;
    private static int port;

    private RawClient client;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        port = TestPorts.reserve();
        cluster = new TestCluster(
                directory,
                1,
                PostgresConfig.LISTENER + "=127.0.0.1:" + port,
                ProcessBudget.SQL_MEMORY + "=" + (384 << 20));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void connect() throws IOException {
        client = RawClient.ready(port);
    }

    @AfterEach
    void theSessionGoesOn() throws IOException {
        try (RawClient open = client) {
            assertThat(open.query("RESET ALL; SELECT count(*) FROM pg_class").replies())
                    .isEqualTo("C T D C Z:I");
        }
    }

    @Test
    void aQueryThatGrowsTooLongOrIsTooDeepIsRejected() throws IOException {
        String nested = "format_type(1, ".repeat(4) + "1)))), ";
        for (String expression : List.of(
                "format('" + "%1$s".repeat(3_000) + "', '" + "x".repeat(300_000) + "')",
                "concat(" + nested.repeat(3_000) + "1)",
                "(".repeat(20_000) + "1" + ")".repeat(20_000)))
            assertThat(client.query("SELECT " + expression).replies()).isEqualTo("E:54000 Z:I");
    }

    @Test
    void aRewriteThatRunsOutOfMemoryEndsOnlyItsChild() throws IOException {
        String query = "SELECT " + "'a' = ANY($1) OR ".repeat(5_000) + "true";
        client.send('P', new Fields().string("").string(query).int16(0));
        Fields bind = new Fields().string("").string("").int16(0).int16(1);
        byte[] array = ("{€" + "x".repeat(900_000) + "}").getBytes(UTF_8);

        client.send('B', bind.value(array).int16(0)).execute(0);

        assertThat(client.sync().replies()).isEqualTo("1 2 E:53200 Z:I");
    }

    @Test
    void aTimeoutEndsARewrite() throws IOException {
        // Each SELECT reads the rest of the text to name its columns.
        client.query("SET statement_timeout = 1000; " + "SELECT ".repeat(99_000));

        assertThat(client.replies()).isEqualTo("C E:57014 Z:I");
    }

    @Test
    void parametersAreLimitedByTheLengthOfTheirText() throws IOException {
        byte[] number = new Fields().int16(0).int16(0).int16(0).int16(1_000).toBytes();
        int count = 10_000;
        Fields numbers = new Fields();
        for (int i = 0; i < count; i++) numbers.value(number);
        Fields array = new Fields()
                .int32(1)
                .int32(0)
                .int32(NUMERIC)
                .int32(count)
                .int32(1)
                .raw(numbers.toBytes());

        assertThat(bindBinary(NUMERIC, count, numbers)).isEqualTo("1 E:54000 Z:I");
        assertThat(bindBinary(NUMERIC_ARRAY, 1, new Fields().value(array.toBytes())))
                .isEqualTo("1 E:54000 Z:I");
    }

    @Test
    void aSettingKeepsNoLongText() throws IOException {
        client.query("SET statement_timeout = '5" + " ".repeat(100_000) + "min'");

        assertThat(client.replies()).isEqualTo("E:22023 Z:I");
    }

    private String bindBinary(int oid, int count, Fields values) throws IOException {
        Fields parse = new Fields().string("").string("SELECT $1").int16(count);
        for (int i = 0; i < count; i++) parse.int32(oid);
        Fields bind = new Fields().string("").string("").int16(1).int16(1).int16(count);
        return client.send('P', parse)
                .send('B', bind.raw(values.toBytes()).int16(0))
                .sync()
                .replies();
    }
}
