package io.chronik.iceberg.table;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.iceberg.call.ChildCall;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.files.RowInspection;
import io.chronik.iceberg.files.Workspace;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.iceberg.state.TableState;
import io.chronik.protocol.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;

/// Chooses the data files that a node caches for queries. It changes nothing.
public record FileListing(Job.ListFiles job, Workspace workspace) {
    /// A query links and opens each of them.
    private static final int MAX_FILES = 2_000;

    public ChildCall.FilesListed run() {
        TableState state = job.version().state();
        List<PartitionRange> ranges = new ArrayList<>(job.ranges());
        ranges.removeIf(range -> !new RowInspection(workspace)
                .hasLast(
                        job.topic(),
                        range,
                        requireNonNull(state.progress().positions().get(range.partition()))));
        StoreFiles store = new StoreFiles(workspace);
        TableMetadata metadata = TableMetadataParser.read(store, job.version().metadataLocation());
        if (!ForeignChanges.check(metadata, state.source()).equals(state))
            throw new Failure(metadata.metadataFileLocation() + " was changed or damaged");
        Predicate<LiveFile> isNeeded = file -> ranges.stream().anyMatch(file::mayHave);
        List<LiveFile> files = new ArrayList<>(new TableDraft(metadata, state, job.keys(), store).liveFiles(isNeeded));
        files.sort(Comparator.comparingLong(LiveFile::endOffset).reversed());
        Map<String, Long> chosen = new TreeMap<>();
        long roomBytes = job.maxBytes();
        for (LiveFile file : files) {
            if (!isNeeded.test(file)) continue;
            long sizeBytes = file.data().fileSizeInBytes();
            boolean isOwn = TableKeys.crc32cOf(file.data().location()).isPresent()
                    && file.deletes().isEmpty();
            if (isOwn && sizeBytes <= roomBytes && chosen.size() < MAX_FILES) {
                chosen.put(job.keys().keyOf(file.data().location()), sizeBytes);
                roomBytes -= sizeBytes;
            } else {
                ranges.replaceAll(range -> file.mayHave(range) ? range.from(file.endOffset()) : range);
                ranges.removeIf(PartitionRange::isEmpty);
            }
        }
        return new ChildCall.FilesListed(chosen, ranges);
    }
}
