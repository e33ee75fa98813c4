package io.chronik.cli.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeedTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private Seed read(String text, String charset) throws IOException {
        return Seed.read(Files.write(directory.resolve("seed"), text.getBytes(Charset.forName(charset))), Map.of());
    }

    @Test
    void theVariableIsReadAsOtherImagesReadIt() {
        assertThat(Seed.read(null, Map.of(Seed.VARIABLE, "a, b:3:1:compact,")).topics())
                .containsExactly(
                        new NewTopic("a", Optional.empty(), Optional.empty()).configs(Map.of()),
                        new NewTopic("b", 3, (short) 1).configs(Map.of("cleanup.policy", "compact")));
        assertThatThrownBy(() -> Seed.read(null, Map.of(Seed.VARIABLE, "b:many")))
                .hasMessageStartingWith("KAFKA_CREATE_TOPICS: b:many: partitions must be an integer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void aTopicThatOnlyRecordsNameGetsThePartitionsThatTheyNeed(String charset) throws IOException {
        assertThat(read("\ufeff[\r\n{\"topic\":\"a\",\"partition\":4,\"value\":{\"ü\":1}}\r\n]", charset)
                        .topics())
                .extracting(NewTopic::numPartitions)
                .containsExactly(5);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"topic\":\"a\",\"valeu\":1} | this entry has topic, valeu",
                "{\"value\":1} | entry 1: topic is missing",
                "{\"topic\":\"a b\"} | Topic name is invalid",
                "{\"subject\":\"a\"} | entry 1: a schema needs either",
                "{\"subject\":\"a\",\"schemaFile\":\"a.avsc\"} | a.avsc: there is no such file",
                "{\"subject\":\"a\",\"schema\":{\"type\":\"record\"}} | entry 1: invalid schema",
                "{\"subject\":\"a\",\"shema\":1} | this entry has shema",
                "topic: a | line 1: invalid JSON",
                "{\"topic\":\"a\",\"value\":\"x\",\"valueEncoding\":\"hex\"} | value is not valid hex"
            })
    void whatIsWrongIsNamed(String text, String reason) {
        assertThatThrownBy(() -> read(text, "UTF-8")).hasMessageContaining(reason);
    }
}
