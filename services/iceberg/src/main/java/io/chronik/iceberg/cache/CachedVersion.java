package io.chronik.iceberg.cache;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.iceberg.call.ChildCall;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.state.LogOrigin;
import io.chronik.iceberg.state.TableState;
import io.chronik.schemas.wire.SchemaId;
import io.chronik.sql.copies.disk.VerifiedFile;
import io.chronik.sql.copies.plan.LeaderLog;
import io.chronik.sql.copies.query.IcebergFiles;
import io.chronik.sql.table.IcebergUse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The files of one version of a table on this node's disk. Pure.
///
/// @param ranges in these, the files have all rows of the version, and none of them is inexact
record CachedVersion(TableState state, List<PartitionRange> ranges, List<LocalFile> files) {
    record LocalFile(VerifiedFile file, ChildCall.FileInspected rows) {}

    /// What a table in this state has exactly as the logs do, without empty ranges.
    static List<PartitionRange> exactRanges(TableState state, LogOrigin origin, Collection<LeaderLog> logs) {
        Columns columns = state.decoding().columns();
        boolean isUsable = state.format() <= TableState.FORMAT
                && state.reads(origin)
                && !state.source().isLatest()
                && columns.origins()
                        .filter(origins -> !origins.hasMixedSubjects())
                        .isPresent()
                && columns.stored().stream().allMatch(field -> field.member().isPresent());
        return isUsable
                ? logs.stream()
                        .map(state.progress()::exactRangeIn)
                        .filter(range -> !range.isEmpty())
                        .toList()
                : List.of();
    }

    /// The parts of `wanted` that the files have exactly as the logs do.
    IcebergFiles select(List<PartitionRange> wanted, LogOrigin origin, Collection<LeaderLog> logs) {
        List<PartitionRange> valid = common(common(ranges, exactRanges(state, origin, logs)), wanted);
        Map<Integer, List<PartitionRange>> byPartition =
                valid.stream().collect(Collectors.groupingBy(PartitionRange::partition));
        Map<PartitionRange, Double> records = new TreeMap<>(
                Comparator.comparingInt(PartitionRange::partition).thenComparingLong(PartitionRange::start));
        List<IcebergFiles.CachedFile> needed = new ArrayList<>();
        Set<IcebergUse.WriterSchema> schemas = new HashSet<>();
        for (LocalFile local : files) {
            long allOffsets = 0;
            long validOffsets = 0;
            for (IcebergFiles.CoveredRange span : local.rows().spans()) {
                allOffsets += length(span.range());
                for (PartitionRange range :
                        byPartition.getOrDefault(span.range().partition(), List.of())) {
                    long shared = length(span.range().from(range.start()).before(range.end()));
                    validOffsets += shared;
                    records.merge(
                            range,
                            (double) span.records() * (double) shared / (double) length(span.range()),
                            Double::sum);
                }
            }
            if (validOffsets == 0) continue;
            VerifiedFile file = local.file();
            needed.add(new IcebergFiles.CachedFile(
                    file.path().getFileName().toString(),
                    file.sizeBytes(),
                    file.crc32c(),
                    file.modifiedNs(),
                    validOffsets == allOffsets));
            schemas.addAll(local.rows().schemas());
        }
        List<IcebergFiles.CoveredRange> covered = new ArrayList<>();
        records.forEach((range, count) -> covered.add(new IcebergFiles.CoveredRange(range, Math.round(count))));
        return new IcebergFiles(
                covered,
                needed,
                columns(),
                List.copyOf(schemas),
                state.decoding().bases(),
                Optional.of(digestsOf(schemas)));
    }

    private Map<Integer, String> digestsOf(Set<IcebergUse.WriterSchema> schemas) {
        Map<Integer, String> digests = new TreeMap<>();
        for (IcebergUse.WriterSchema schema : schemas)
            state.decoding()
                    .columns()
                    .origins()
                    .flatMap(origins -> origins.digestOf(new SchemaId.Id(schema.id())))
                    .ifPresent(digest -> digests.put(schema.id(), digest));
        return digests;
    }

    private List<IcebergFiles.FieldColumn> columns() {
        return state.decoding().columns().stored().stream()
                .map(field ->
                        new IcebergFiles.FieldColumn(field.name(), field.id(), IcebergFiles.typeOf(field.dataType())))
                .toList();
    }

    private static List<PartitionRange> common(List<PartitionRange> some, List<PartitionRange> others) {
        return PartitionRange.without(some, PartitionRange.without(some, others));
    }

    private static long length(PartitionRange range) {
        return range.end() - range.start();
    }
}
