package io.chronik.search.index;

import io.chronik.admin.schema.LaterVersions;
import io.chronik.api.history.LogPosition;
import io.chronik.api.history.Seen;
import io.chronik.protocol.extension.RecordCodec;
import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.NamedFields;
import io.chronik.search.protocol.IndexSpec;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// What an index holds. It is stored in Lucene's commit, so it always describes the committed documents.
///
/// @param model the model of the embeddings; empty if there are none
/// @param dimensions 0 until they are known
/// @param bases only in format 2: the latest versions of the subjects by which the records were read
/// @param isOutdated whether the records would be read differently now, so that the index must be rebuilt
/// @param schemas empty in format 2
/// @param unmatched see [RecordMapper#unmatched]
record Checkpoint(
        IndexSpec spec,
        String model,
        int dimensions,
        List<MappedPath> paths,
        List<Position> positions,
        List<LaterVersions.Basis> bases,
        boolean isOutdated,
        Optional<IndexSchemas.Stored> schemas,
        List<String> unmatched) {
    /// Change this when the same records would give other documents. Indexes of an unknown format are rebuilt.
    static final String FORMAT = "3";

    private static final String FORMAT_2 = "2";

    private static final String FORMAT_KEY = "chronik.format";
    private static final String STATE_KEY = "chronik.checkpoint";

    record MappedPath(String path, List<FieldKind> kinds, boolean isProse, boolean isFractional, boolean isCopy) {}

    /// The index has the records [start, next) of the partition.
    ///
    /// @param leaderEpoch at the offset `next - 1`
    /// @param needsSweep whether the index may have records that the log has lost
    /// @param oversized the offsets of the records that are too large to have a document
    /// @param handled empty in the checkpoint of an older release, and before the log was first described
    record Position(
            int partition,
            long start,
            long next,
            int leaderEpoch,
            boolean needsSweep,
            Defects defects,
            List<Long> oversized,
            Optional<Handled> handled) {
        static Position empty(int partition) {
            return new Position(
                    partition, 0, 0, LogPosition.NO_EPOCH, false, Defects.NONE, List.of(), Optional.empty());
        }

        LogPosition in(IndexSpec spec) {
            return new LogPosition(spec.topicId(), partition, next, leaderEpoch);
        }

        Seen seen(IndexSpec spec) {
            return new Seen(
                    spec.topic(),
                    start,
                    handled.map(Handled::purgedEndOffset).orElse(0L),
                    handled.map(Handled::lossCount).orElse(0));
        }
    }

    /// The events of a log that the index has taken into account. See [Seen] for the first two.
    ///
    /// @param checkedEnd where the index ended when the log was last described
    /// @param sweptEnd below it, the index has no marker of a tombstone that has expired
    ///     (without compaction: no record that an earlier compaction has removed)
    record Handled(long purgedEndOffset, int lossCount, long checkedEnd, long sweptEnd) {}

    List<LogPosition> ends() {
        return positions.stream().map(position -> position.in(spec)).toList();
    }

    static Checkpoint empty(IndexSpec spec, String model) {
        int dimensions = spec.vectors().flatMap(IndexSpec.Vectors::dimensions).orElse(0);
        return new Checkpoint(
                spec,
                model,
                dimensions,
                List.of(),
                List.of(),
                List.of(),
                false,
                Optional.empty(),
                new NamedFields(spec, Map.of()).configured());
    }

    /// Empty if the commit has another format.
    static Optional<Checkpoint> of(Map<String, String> commitData) {
        String state = commitData.get(STATE_KEY);
        String format = commitData.get(FORMAT_KEY);
        if (state == null || !(FORMAT.equals(format) || FORMAT_2.equals(format))) return Optional.empty();
        Checkpoint stored = RecordCodec.read(Checkpoint.class, state.getBytes(StandardCharsets.UTF_8));
        return Optional.of(FORMAT.equals(format) ? stored : stored.migrated());
    }

    /// Format 2 does not say which lookups its documents rely on. In a compacted topic they lack the entries of keys,
    /// and may be those of deleted keys, so that index keeps no positions and serves no search.
    private Checkpoint migrated() {
        boolean hasLookups = !bases.isEmpty()
                || positions.stream().anyMatch(position -> position.defects().undecodableRecords() > 0);
        return new Checkpoint(
                spec,
                model,
                dimensions,
                paths,
                spec.isCompacted() ? List.of() : positions,
                bases,
                isOutdated || hasLookups || spec.isCompacted(),
                schemas,
                unmatched);
    }

    static List<MappedPath> paths(Mapping mapping) {
        return mapping.fields().entrySet().stream()
                .map(field -> new MappedPath(
                        field.getKey(),
                        List.copyOf(field.getValue()),
                        mapping.prosePaths().contains(field.getKey()),
                        mapping.fractionalPaths().contains(field.getKey()),
                        mapping.copiedPaths().contains(field.getKey())))
                .toList();
    }

    Map<String, String> commitData() {
        String state = new String(RecordCodec.write(Checkpoint.class, this), StandardCharsets.UTF_8);
        return Map.of(FORMAT_KEY, FORMAT, STATE_KEY, state);
    }

    Mapping mapping() {
        SortedMap<String, Set<FieldKind>> fields = new TreeMap<>();
        Set<String> prose = new HashSet<>();
        Set<String> fractional = new HashSet<>();
        Set<String> copied = new HashSet<>();
        for (MappedPath path : paths) {
            fields.put(path.path(), Set.copyOf(path.kinds()));
            if (path.isProse()) prose.add(path.path());
            if (path.isFractional()) fractional.add(path.path());
            if (path.isCopy()) copied.add(path.path());
        }
        return new Mapping(fields, prose, fractional, copied);
    }
}
