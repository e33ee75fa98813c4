package io.chronik.it.requests;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/// The intended differences from Kafka, from `differences.tsv`.
record IntendedDifferences(List<Row> rows) {
    private static final String ANY = "*";

    /// Codes have a blank between them; an answer has some of them.
    record Row(String api, String chronik, String kafka) {
        boolean explains(ApiKeys key, List<String> ours, List<String> theirs) {
            return api.equals(key.name()) && fits(chronik, ours) && fits(kafka, theirs);
        }

        private static boolean fits(String expected, List<String> codes) {
            return expected.equals(ANY) || List.of(expected.split(" ")).containsAll(names(codes));
        }
    }

    static IntendedDifferences read() {
        try (InputStream file =
                Objects.requireNonNull(IntendedDifferences.class.getResourceAsStream("differences.tsv"))) {
            return new IntendedDifferences(new String(file.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("\t", -1))
                    .map(cells -> new Row(cells[0], cells[1], cells[2]))
                    .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean explain(ApiKeys key, List<String> ours, List<String> theirs) {
        return rows.stream().anyMatch(row -> row.explains(key, ours, theirs));
    }

    /// `topics.error_code=NONE` is `NONE`; what is no code stays, word by word as in a row.
    private static List<String> names(List<String> codes) {
        return codes.stream()
                .map(code -> code.substring(code.indexOf('=') + 1))
                .flatMap(name -> Stream.of(name.split(" ")))
                .toList();
    }
}
