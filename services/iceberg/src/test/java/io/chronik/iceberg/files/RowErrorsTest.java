package io.chronik.iceberg.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowErrorsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # Rows of releases without codes
            The value cannot be decoded: no JSON.                                           | true  |
            The value has fields that are not columns.                                      | true  |
            A value does not fit the type of the column n.                                  | true  |
            A value does not fit the type of the column nn.                                 | false |
            The timestamp is out of range: -5 ms. The value is JSON, but not an object.     | false | 37
            # Any wording with a code
            Other. [UNDECODABLE]                                                            | true  |
            Other. [EXTRA_FIELDS]                                                           | true  |
            Other. [WRONG_TYPE nn]                                                          | false |
            Other. [BAD_TIMESTAMP -5] Other. [WRONG_TYPE n]                                 | true  | 25
            """)
    void aStoredErrorIsRecognized(String stored, boolean mayLackN, @Nullable Integer timestampChars) {
        assertThat(RowErrors.mayLackValue(stored, "n")).isEqualTo(mayLackN);
        assertThat(RowErrors.timestampProblem(stored))
                .isEqualTo(Optional.ofNullable(timestampChars).map(count -> stored.substring(0, count)));
    }
}
