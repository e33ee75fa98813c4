package io.chronik.iceberg.files;

import io.chronik.admin.scan.RecordKeys;
import io.chronik.iceberg.call.NewFile;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.state.Progress;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Writes the position deletes that leave the latest row of each key. A tombstone is a row that is deleted at once.
/// Until its file is merged, it still beats an older record of its key that arrives from another partition.
public record DeleteWriter(Workspace workspace, Path cacheDirectory, Columns columns) {
    /// As in `latest.TOPIC`, offsets decide within a partition, and timestamps between partitions. Offsets
    /// go back with a restore, so first a new record beats the stored ones, and a row the tombstones that it has
    /// survived. A stored row may be of a lost record, and then beats no other: if the table has yet to read its
    /// offset again, or has done so since it wrote the row.
    private static final String FIND_LOSERS =
            """
            CREATE TABLE rivals AS
                WITH touched AS (FROM keys SEMI JOIN new_keys USING ($KEY))
                SELECT *, EXISTS (FROM deleted d WHERE d.file = touched.file AND d.pos = touched.pos) AS is_deleted,
                    file >= $OUTDATED AND _offset >= coalesce($STARTS[_kafka_partition + 1], 0) AS is_outdated
                FROM touched;
            INSERT INTO losers
                WITH lasts AS (
                    FROM rivals WHERE is_tombstone OR NOT is_deleted
                    QUALIFY rank() OVER (
                        PARTITION BY $KEY, _kafka_partition ORDER BY file >= $ADDED, is_deleted, is_outdated, _offset DESC) = 1),
                firsts AS (SELECT _kafka_partition, min(_offset) AS first_new FROM new_keys GROUP BY ALL),
                winners AS (
                    FROM lasts LEFT JOIN firsts USING (_kafka_partition) QUALIFY NOT is_tombstone AND rank() OVER (
                        PARTITION BY $KEY ORDER BY
                            is_outdated OR (file >= $ADDED AND _offset >= coalesce(first_new, $ENDS[_kafka_partition + 1], 0)),
                            $PRECEDENCE) = 1)
                SELECT file, pos FROM rivals ANTI JOIN winners USING (file, pos) WHERE NOT is_deleted;
            DROP TABLE rivals""".replace("$PRECEDENCE", RecordKeys.precedenceInSql("_kafka_partition"));

    private static final String COLLECT_POSITIONS = """
            CREATE TABLE positions AS
                SELECT DISTINCT * FROM losers UNION ALL FROM deleted SEMI JOIN losers USING (file) ORDER BY file""";

    /// For each file that loses rows, by its URL, a file with all its deleted positions.
    ///
    /// @param outdated the files from before the table went back to `startOffsets`, which are by partition
    /// @param current its other files
    /// @param progress how far the table has read with `added`
    public Map<String, NewFile> write(
            List<StoredFile> outdated,
            List<Long> startOffsets,
            List<StoredFile> current,
            List<StoredFile> added,
            Progress progress) {
        String findLosers = FIND_LOSERS
                .replace("$ADDED", Integer.toString(added.size()))
                .replace("$OUTDATED", Integer.toString(added.size() + current.size()))
                .replace("$STARTS", startOffsets.toString())
                .replace("$ENDS", progress.endOffsetList().toString());
        List<StoredFile> files =
                Stream.of(added, current, outdated).flatMap(List::stream).toList();
        KeyCache cache = new KeyCache(workspace, cacheDirectory);
        List<Path> keys = files.stream().map(file -> cache.keys(file, columns)).toList();
        String deleted = ParquetText.deleted(files, cache::deletes);
        cache.deleteUnused();
        Map<String, Database.LocalFile> written = new HashMap<>();
        try (Database database = workspace.openDatabase()) {
            database.execute(
                    "CREATE VIEW keys AS SELECT file_index::INTEGER AS file, * FROM " + ParquetText.files(keys, ""));
            database.execute("CREATE VIEW new_keys AS FROM " + ParquetText.files(keys.subList(0, added.size()), ""));
            database.execute("CREATE VIEW deleted AS " + deleted);
            database.execute("CREATE TABLE losers (file INTEGER, pos BIGINT)");
            // A key's text changes when its schema arrives or goes, and its bytes change with the schema's id.
            for (String key : List.of("_key", "_raw_key")) {
                if (database.query("FROM new_keys WHERE " + key + " IS NOT NULL LIMIT 1", ResultSet::next))
                    database.execute(findLosers.replace("$KEY", key));
            }
            database.execute(COLLECT_POSITIONS);
            for (int index : losingFiles(database)) {
                String url = files.get(index).url();
                written.put(
                        url, database.writeDeletes(url, "FROM positions WHERE file = " + index, workspace.newPath()));
            }
        }
        Map<String, NewFile> uploaded = new TreeMap<>();
        written.forEach((url, file) -> uploaded.put(url, workspace.upload(file).orElseThrow()));
        return uploaded;
    }

    private static List<Integer> losingFiles(Database database) {
        return database.query("SELECT DISTINCT file FROM positions", result -> {
            List<Integer> indexes = new ArrayList<>();
            while (result.next()) indexes.add(result.getInt(1));
            return indexes;
        });
    }
}
