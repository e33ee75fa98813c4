package io.chronik.search.index;

import io.chronik.admin.schema.LaterVersions;
import io.chronik.protocol.extension.RecordCodec;
import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.Mapping;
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
/// @param bases the versions of the schemas by which the records were read
/// @param isOutdated whether one of these has been superseded, so that the index must be rebuilt
record Checkpoint(
        IndexSpec spec,
        String model,
        int dimensions,
        List<MappedPath> paths,
        List<Position> positions,
        List<LaterVersions.Basis> bases,
        boolean isOutdated) {
    /// Change this when the same records would give other documents. Indexes of another format are rebuilt.
    static final String FORMAT = "2";

    private static final String FORMAT_KEY = "chronik.format";
    private static final String STATE_KEY = "chronik.checkpoint";

    /// Without it, only tombstones have deleted documents. Another [#FORMAT] would also rebuild the indexes of topics
    /// that are not compacted, and lose their embeddings.
    static final String DELETES_KEY = "chronik.deletes";

    record MappedPath(String path, List<FieldKind> kinds, boolean isProse, boolean isFractional, boolean isCopy) {}

    /// The index has the records [start, next) of the partition.
    ///
    /// @param leaderEpoch of the batch with the offset `next - 1`
    /// @param needsSweep whether the index may have records that compaction has removed
    /// @param oversized the offsets of the records that are too large to have a document
    record Position(
            int partition,
            long start,
            long next,
            int leaderEpoch,
            boolean needsSweep,
            Defects defects,
            List<Long> oversized) {}

    static Checkpoint empty(IndexSpec spec, String model) {
        int dimensions = spec.vectors().flatMap(IndexSpec.Vectors::dimensions).orElse(0);
        return new Checkpoint(spec, model, dimensions, List.of(), List.of(), List.of(), false);
    }

    /// Empty if the commit has another format.
    static Optional<Checkpoint> of(Map<String, String> commitData) {
        String state = commitData.get(STATE_KEY);
        if (state == null || !FORMAT.equals(commitData.get(FORMAT_KEY))) return Optional.empty();
        Checkpoint stored = RecordCodec.read(Checkpoint.class, state.getBytes(StandardCharsets.UTF_8));
        boolean mayHaveDeletedRows = stored.spec.isCompacted() && !commitData.containsKey(DELETES_KEY);
        return Optional.of(mayHaveDeletedRows ? stored.outdated() : stored);
    }

    private Checkpoint outdated() {
        return new Checkpoint(spec, model, dimensions, paths, positions, bases, true);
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
        return Map.of(FORMAT_KEY, FORMAT, STATE_KEY, state, DELETES_KEY, "true");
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
