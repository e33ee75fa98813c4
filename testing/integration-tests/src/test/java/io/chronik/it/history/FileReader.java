package io.chronik.it.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.chronik.it.files.OtherClients;
import io.chronik.it.node.NodeProcess;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/// Reads Iceberg tables and Parquet files as other engines do. One Python process serves all rows. Thread-safe.
final class FileReader implements AutoCloseable {
    private final Process process;
    private final BufferedReader responses;
    private final BufferedWriter requests;

    FileReader() {
        OtherClients.install("python");
        ProcessBuilder builder = new ProcessBuilder(OtherClients.python("stored_rows.py"))
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        responses = process.inputReader(UTF_8);
        requests = process.outputWriter(UTF_8);
    }

    /// As [Entry#line], with the number in the column `field`.
    List<String> table(NodeProcess catalog, String table, String field) {
        return rows("table http://" + catalog.httpAddress() + "/iceberg " + table + " " + field);
    }

    List<String> parquet(Path directory, String field) {
        return rows("parquet " + directory + " " + field);
    }

    private synchronized List<String> rows(String request) {
        try {
            requests.write(request + "\n");
            requests.flush();
            String response = responses.readLine();
            if (response == null) throw new IllegalStateException("stored_rows.py has ended");
            JsonNode rows = new ObjectMapper().readTree(response);
            assertThat(rows.isArray()).as("%s: %s", request, response).isTrue();
            return Entry.lines(rows);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
