package io.chronik.console.records;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExportFormatTest {
    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1+1", "@SUM(A1)", "  =1", "\tx", "\u00a0=1", "＝1"})
    void aFormulaStaysText(String text) {
        assertThat(ExportFormat.cell(text)).isEqualTo("\"'" + text + "\"");
    }

    @Test
    void alsoForASpreadsheetThatSplitsElsewhere() {
        assertThat(ExportFormat.cell("a;=1\n@b")).isEqualTo("\"a;'=1\n'@b\"");
    }

    @Test
    void otherTextIsOnlyQuoted() {
        assertThat(ExportFormat.cell("{\"a\":-1,\n\"b\":\"x=y\"}"))
                .isEqualTo("\"{\"\"a\"\":-1,\n\"\"b\"\":\"\"x=y\"\"}\"");
    }
}
