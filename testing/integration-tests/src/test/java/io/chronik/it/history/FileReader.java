package io.chronik.it.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.chronik.harness.Deadline;
import io.chronik.it.files.OtherClients;
import io.chronik.it.node.NodeProcess;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Reads Iceberg tables and Parquet files as other engines do. One Python process serves all rows. Thread-safe.
final class FileReader implements AutoCloseable {
    private Process process = start();

    private static Process start() {
        OtherClients.install("python");
        ProcessBuilder builder = new ProcessBuilder(OtherClients.python("stored_rows.py"))
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// As [Entry#line], with the number in the column `field`.
    List<String> table(NodeProcess catalog, String table, String field) {
        return rows("table http://" + catalog.httpAddress() + "/iceberg " + table + " " + field);
    }

    List<String> parquet(Path directory, String field) {
        return rows("parquet " + directory + " " + field);
    }

    /// A request that hangs or ends the process fails only its own cell.
    private synchronized List<String> rows(String request) {
        Process asked = process;
        CompletableFuture<Void> watchdog = CompletableFuture.runAsync(
                asked::destroyForcibly, CompletableFuture.delayedExecutor(Deadline.ms(), TimeUnit.MILLISECONDS));
        try {
            BufferedWriter requests = asked.outputWriter(UTF_8);
            requests.write(request + "\n");
            requests.flush();
            String response = asked.inputReader(UTF_8).readLine();
            if (response == null) {
                process = start();
                throw new IllegalStateException("stored_rows.py has ended at: " + request);
            }
            JsonNode rows = new ObjectMapper().readTree(response);
            assertThat(rows.isArray()).as("%s: %s", request, response).isTrue();
            return Entry.lines(rows);
        } catch (IOException e) {
            asked.destroyForcibly();
            process = start();
            throw new UncheckedIOException(e);
        } finally {
            watchdog.cancel(false);
        }
    }

    @Override
    public synchronized void close() {
        process.destroyForcibly();
    }
}
