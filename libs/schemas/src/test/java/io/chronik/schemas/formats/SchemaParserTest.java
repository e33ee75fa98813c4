package io.chronik.schemas.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaSource.Dependency;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.Strictness;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SchemaParserTest {
    private static final String INT = "\"int\"";
    private static final String LARGEST = INT + " ".repeat(SchemaLimits.MAX_SCHEMA_BYTES - INT.length());

    @Test
    void byteOrderMarkIsIgnoredInTheSchemaAndItsReferences() throws Exception {
        Dependency fixed = new Dependency("F", "\uFEFF{\"type\": \"fixed\", \"name\": \"F\", \"size\": 1}");

        assertThat(parse("\uFEFF\"F\"\r\n", List.of(fixed)).canonicalText()).isEqualTo("\"F\"");
    }

    @Test
    void blankSchemaIsRejected() {
        assertThatThrownBy(() -> parse("\uFEFF \n", List.of())).hasMessage("the schema is empty");
    }

    @Test
    void sizeIsLimitedInBytesOfUtf8() throws Exception {
        assertThat(parse(LARGEST, List.of()).canonicalText()).isEqualTo(INT);
        assertThatThrownBy(() -> parse(LARGEST.replace('i', 'í'), List.of()))
                .hasMessageStartingWith("the schema is larger than the limit of 1048576 bytes");
    }

    @Test
    void referencesAreLimitedInNumberAndTotalSize() {
        assertThatThrownBy(() -> parse(INT, Collections.nCopies(1_001, new Dependency("r", INT))))
                .hasMessageContaining("the limit is 1000");
        assertThatThrownBy(() -> parse(INT, Collections.nCopies(8, new Dependency("r", LARGEST))))
                .hasMessageContaining("in total");
    }

    private static ParsedSchema parse(String text, List<Dependency> dependencies) throws InvalidSchemaException {
        return SchemaParser.parse(new SchemaSource(SchemaType.AVRO, text, dependencies), Strictness.STRICT);
    }
}
