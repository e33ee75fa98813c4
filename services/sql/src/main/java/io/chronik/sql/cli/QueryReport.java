package io.chronik.sql.cli;

import io.chronik.commands.output.Counted;
import io.chronik.protocol.balancing.ByteSize;
import io.chronik.sql.message.SqlStats;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The texts about a query that go to standard error. Pure.
final class QueryReport {
    private QueryReport() {}

    static String progress(SqlStats stats) {
        if (stats.offsetsPlanned() == 0) return "Running, " + seconds(stats);
        long percent = Math.min(100, (long) (100.0 * stats.offsetsDone() / stats.offsetsPlanned()));
        return percent + "%, " + seconds(stats) + "; " + read(stats);
    }

    /// @param outcome such as `3 rows`
    static String summary(String outcome, SqlStats stats) {
        return outcome + " in " + seconds(stats) + (stats.recordsRead() == 0 ? "" : "; " + read(stats));
    }

    /// What the user must know to trust the result.
    static List<String> warnings(SqlStats stats) {
        List<String> warnings = new ArrayList<>();
        for (SqlStats.Topic topic : stats.topics()) {
            String about = "topic " + topic.name() + ": ";
            if (topic.undecodableRecords() > 0)
                warnings.add(about + Counted.of(topic.undecodableRecords(), "record")
                        + " could not be decoded; the typed columns of such records are NULL");
            if (topic.mismatchedValues() > 0)
                warnings.add(about + Counted.of(topic.mismatchedValues(), "value")
                        + " did not fit the column's type and became NULL");
            topic.notes().forEach(note -> warnings.add(about + note));
        }
        return warnings;
    }

    private static String read(SqlStats stats) {
        String copies = String.format(Locale.ROOT, ", %,d from Parquet copies", stats.parquetRecords());
        return "read " + Counted.of(stats.recordsRead(), "record") + " (" + ByteSize.text(stats.bytesRead())
                + (stats.parquetRecords() == 0 ? "" : " from the log" + copies) + ")";
    }

    private static String seconds(SqlStats stats) {
        return String.format(Locale.ROOT, "%.2f s", stats.elapsedMs() / 1000.0);
    }
}
