package io.chronik.cli.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.schemas.SchemaType;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaFileTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.AVSC        | {"type":"object"}                             | AVRO
        a.proto       | {}                                            | PROTOBUF
        a.schema.json | {"type":"string"}                             | JSON
        a.json        | {"type":"record","name":"A","fields":[]}      | AVRO
        a.json        | {"type":"record","fields":[                   | AVRO
        a.json        | {"type":"object"}                             | JSON
        a.json        | {}                                            | JSON
        -             | "string"                                      | AVRO
        -             | ["null","int"]                                | AVRO
        -             | {"type":"string"}                             | AVRO
        -             | {"type":"string","maxLength":3}               | JSON
        -             | {"type":"array","items":"int"}                | AVRO
        -             | {"type":"array","items":{"type":"integer"}}   | JSON
        -             | true                                          | JSON
        -             | /* Orders. */ message A {}                    | PROTOBUF
        """)
    void theTypeIsInferredFromTheExtensionOrTheContent(String name, String text, SchemaType type) {
        assertThat(SchemaFile.typeOf(name, text)).isEqualTo(type);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void encodingsAndLineEndsMakeNoDifference(String charset, @TempDir Path directory) throws IOException {
        Path file = Files.write(
                directory.resolve("a"), "\ufeff// Größe\r\nmessage A {}\r\n".getBytes(Charset.forName(charset)));

        assertThat(SchemaFile.read(file)).isEqualTo("// Größe\nmessage A {}\n");
    }
}
