package io.chronik.sql.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.sql.message.Rows;
import io.chronik.sql.message.SqlColumn;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlStats;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ResultTableTest {
    private static final List<SqlColumn> COLUMNS =
            List.of(new SqlColumn("city", "VARCHAR"), new SqlColumn("n", "HUGEINT"));

    @Test
    void numbersAreAlignedRightAndWideCharactersCountTwice() {
        assertThat(new ResultTable(80, false).add(page(true, "東京", "7", null, "120")))
                .isEqualTo("""
                city    n
                東京    7
                NULL  120
                """);
    }

    @Test
    void aValueCannotControlTheTerminalOrForgeARow() {
        assertThat(new ResultTable(ResultTable.UNLIMITED, false)
                        .add(page(true, "\u001b[2J\r\nx\u009b", "1"))
                        .lines())
                .hasSize(2)
                .last()
                .isEqualTo("\\x1b[2J\\x0d\\nx\\u009b  1");
    }

    @Test
    void onlyATerminalCutsValuesAndItNeverCutsNumbers() {
        SqlPage wide = page(true, "a".repeat(100), "9".repeat(30));
        ResultTable narrow = new ResultTable(60, false);

        assertThat(narrow.add(wide)).endsWith("\n" + "a".repeat(27) + "…  " + "9".repeat(30) + "\n");
        assertThat(narrow.hasCutValues()).isTrue();
        assertThat(new ResultTable(ResultTable.UNLIMITED, false).add(wide)).contains("a".repeat(100));
        assertThat(new ResultTable(40, false).add(wide)).startsWith("ROW 1\ncity  " + "a".repeat(100) + "\n");
    }

    @Test
    void rowsArePrintedBeforeTheQueryEnds() {
        ResultTable table = new ResultTable(80, false);

        assertThat(table.add(page(false, "Bern", "1"))).isEmpty();
        assertThat(table.add(page(false))).isEqualTo("city  n\nBern  1\n");
        assertThat(table.add(page(false, "Rome", "2"))).isEqualTo("Rome  2\n");
        assertThat(table.add(page(true))).isEmpty();
    }

    @Test
    void anEmptyResultHasHeadingsAndAFailedQueryHasNone() {
        assertThat(new ResultTable(80, false).add(page(true))).isEqualTo("city  n\n");
        ResultTable failing = new ResultTable(80, false);
        assertThat(failing.add(page(false))
                        + failing.add(SqlPage.failed(new SqlError(SqlError.Kind.TIMEOUT, "late"), SqlStats.NONE)))
                .isEmpty();
    }

    private static SqlPage page(boolean isLast, @Nullable String... cells) {
        Rows rows = new Rows();
        for (String cell : cells) rows.add(cell);
        return new SqlPage(COLUMNS, List.of(), rows.take(), SqlStats.NONE, isLast, false, Optional.empty());
    }
}
