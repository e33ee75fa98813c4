package io.chronik.iceberg.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TableKeysTest {
    private static TableKeys inTerm(int number) {
        return new TableKeys("s3://b", "t", "000000010" + number + "-9123456789abcdef");
    }

    private static String after(String previous, int term) {
        return inTerm(term).nextVersion(Optional.of(previous), UUID.randomUUID());
    }

    @Test
    void aVersionIsAboveFormerNamesAndUncommittedFiles() {
        String first = after(inTerm(1).metadata("0000000900-x.metadata.json"), 2);
        String uncommitted = after(first, 2);

        assertThat(first).matches(".*/0000000103-[0-9a-f-]{36}\\.metadata\\.json");
        assertThat(uncommitted).contains("/0000000104-");
        assertThat(after(first, 3)).contains("/0000000105-");
    }

    @Test
    void onlyChroniksMetadataFilesHaveATerm() {
        assertThat(TableKeys.termOf(inTerm(2).nextVersion(Optional.empty(), UUID.randomUUID())))
                .contains(inTerm(2).term());
        assertThat(TableKeys.termOf("m/0000000001-00000001-0200-4000-9123-456789abcdef.metadata.json"))
                .isEmpty();
    }

    @Test
    void aTableWithALongerNameIsAnotherTable() {
        assertThatThrownBy(() -> inTerm(1).keyOf("s3://b/iceberg/tables/team/data/a.parquet"))
                .hasMessageContaining("not in its directory");
    }
}
