package io.chronik.it.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.iceberg.TableReader;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// A table keeps its rows, and has each record of the log once. It may stop only where history is broken.
final class IcebergTable implements Check {
    private final Row row;
    private String location = "";
    private List<String> before = List.of();

    IcebergTable(Row row) {
        this.row = row;
    }

    @Override
    public void compare() {
        Set<String> mayRepeat = new HashSet<>();
        Site.await("the table").untilAsserted(() -> {
            JsonNode status = row.site().status(catalog(), "/v1/iceberg", "tables", row.topic());
            if (status.path("state").asText().equals("stopped") && resume(status)) {
                mayRepeat.addAll(before);
                mayRepeat.addAll(known());
            }
            assertThat(TableReader.isCaughtUp(status))
                    .as("%s is caught up", status)
                    .isTrue();
            if (!status.path("location").asText().equals(location)) before = List.of();
            location = status.path("location").asText();

            List<String> rows = row.site()
                    .files()
                    .table(catalog(), row.topic(), row.schemas().field());
            List<String> added = new ArrayList<>(rows);
            Check.require(() -> assertThat(before).as("the earlier rows").allMatch(added::remove, "is still there"));
            added.removeIf(line -> mayRepeat.contains(line) || isRemoved(line));
            Check.assertSame(
                    "the new rows",
                    added,
                    row.lines().stream().filter(line -> !known().contains(line)).toList());
            before = rows;
        });
    }

    /// The earlier rows, and the decoded form of those that were written before their schema was imported.
    private List<String> known() {
        Stream<String> decodedLater = row.entries().stream()
                .filter(entry -> row.schemas().wasUnknown(entry) && before.contains(entry.lineWithoutValue()))
                .map(Entry::line);
        return Stream.concat(before.stream(), decodedLater).toList();
    }

    /// Whether it is the first row of a record that was committed, and has been removed since the table read it.
    private boolean isRemoved(String line) {
        String serial = line.substring(line.lastIndexOf(' ') + 1);
        return row.effect() == Effect.REMOVES
                && !before.contains(line)
                && !row.lines().contains(line)
                && (serial.equals("null") || row.writer().committed().contains(Long.valueOf(serial)));
    }

    /// Returns whether the command has said that it reads the topic from its start.
    private boolean resume(JsonNode status) {
        Check.require(() -> assertThat(row.effect().breaksHistory())
                .as("a reason for %s", status)
                .isTrue());
        assertThat(row.site().health().toString()).as("health").contains(row.topic() + " is stopped");
        Command.Result resumed =
                row.site().run("iceberg resume --yes " + row.topic()).expectSuccess();
        return (resumed.out() + resumed.err()).contains("the start of the");
    }

    private NodeProcess catalog() {
        return row.site().cluster().node(1);
    }
}
