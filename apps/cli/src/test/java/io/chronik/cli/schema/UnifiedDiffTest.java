package io.chronik.cli.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.schema.SchemaDiff;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnifiedDiffTest {
    @Test
    void distantChangesGetTheirOwnHunks() {
        List<SchemaDiff.Line> diff = SchemaDiff.of(
                "abcdefghij".replace("", "\n").strip(),
                "Abcdefghijk".replace("", "\n").strip());

        assertThat(String.join("|", UnifiedDiff.of(diff)))
                .isEqualTo("@@ -1,4 +1,4 @@|-a|+A| b| c| d|@@ -8,3 +8,4 @@| h| i| j|+k");
    }
}
