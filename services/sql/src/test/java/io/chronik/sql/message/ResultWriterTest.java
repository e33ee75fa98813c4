package io.chronik.sql.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ResultWriterTest {
    private static final List<SqlColumn> COLUMNS = List.of(new SqlColumn("a", "DOUBLE"), new SqlColumn("a", "VARCHAR"));
    private static final SqlPage FIRST = page(COLUMNS, false, "-1.5", "=1+1", "nan", "\u009b\u001b");
    private static final SqlPage LAST = page(COLUMNS, true, null, "");

    @Test
    void jsonIsOneDocumentWithoutControlCharacters() throws IOException {
        assertThat(text(ResultFormat.JSON, FIRST, page(COLUMNS, false), LAST))
                .contains("\"rows\":[[-1.5,\"=1+1\"],[\"nan\",\"\\u009b\\u001B\"],[null,\"\"]],\"truncated\":false,")
                .endsWith("}\n");
    }

    @Test
    void ndjsonHasALinePerPageAndEndsWithTheError() throws IOException {
        SqlPage failed = SqlPage.failed(new SqlError(SqlError.Kind.TIMEOUT, "late"), SqlStats.NONE);

        List<String> lines =
                text(ResultFormat.NDJSON, FIRST, FIRST, failed).lines().toList();

        assertThat(lines).hasSize(3);
        assertThat(lines.get(0)).startsWith("{\"columns\":[");
        assertThat(lines.get(1)).startsWith("{\"rows\":[[-1.5,");
        assertThat(lines.get(2)).endsWith(",\"done\":true,\"error\":{\"kind\":\"TIMEOUT\",\"message\":\"late\"}}");
    }

    @Test
    void objectsHaveUniqueNames() throws IOException {
        assertThat(text(ResultFormat.JSON_LINES, LAST)).isEqualTo("{\"a\":null,\"a_1\":\"\"}\n");
    }

    @Test
    void csvKeepsFormulasAsTextAndTellsNullFromEmpty() throws IOException {
        assertThat(text(ResultFormat.CSV, FIRST, LAST))
                .startsWith("a,a\r\n-1.5,\"'=1+1\"\r\n")
                .endsWith("\r\n,\"\"\r\n");
    }

    /// A query chooses its column names, so a small page can become gigabytes of objects.
    @Test
    void aPageIsWrittenOneRowAtATime() throws IOException {
        SqlPage page = page(List.of(new SqlColumn("x".repeat(1_000), "INTEGER")), true, new String[1_000]);
        List<Integer> writes = new ArrayList<>();
        var out = new ByteArrayOutputStream() {
            @Override
            public void write(byte[] bytes) {
                writes.add(bytes.length);
            }
        };

        new ResultWriter(ResultFormat.JSON_LINES, out).write(page);

        assertThat(writes).isNotEmpty().allMatch(length -> length < 2_000);
    }

    private static SqlPage page(List<SqlColumn> columns, boolean isLast, @Nullable String... cells) {
        Rows rows = new Rows();
        for (String cell : cells) rows.add(cell);
        return new SqlPage(columns, List.of(), rows.take(), SqlStats.NONE, isLast, false, Optional.empty());
    }

    private static String text(ResultFormat format, SqlPage... pages) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ResultWriter writer = new ResultWriter(format, out);
        for (SqlPage page : pages) writer.write(page);
        return out.toString(UTF_8);
    }
}
