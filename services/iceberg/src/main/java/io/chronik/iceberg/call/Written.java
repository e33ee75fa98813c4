package io.chronik.iceberg.call;

import io.chronik.admin.schema.LaterVersions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The result of a [Write].
///
/// @param file the first one that is not partitioned
/// @param parts what the files cover, each with its last record
/// @param needsColumns whether the records would change the columns
/// @param problem why some ranges could not be read
/// @param truncated the partitions that have another record in place of their last one
/// @param partitioned all other files. An earlier release, whose request has no options, would ignore them.
public record Written(
        Optional<NewFile> file,
        List<Write.Part> parts,
        boolean needsColumns,
        List<LaterVersions.Basis> bases,
        Optional<String> problem,
        List<Integer> truncated,
        Optional<List<PartitionFile>> partitioned) {
    public static Written failed(String problem) {
        return new Written(
                Optional.empty(), List.of(), false, List.of(), Optional.of(problem), List.of(), Optional.empty());
    }

    public Stream<PartitionFile> files() {
        return Stream.concat(
                file.stream().map(rest -> new PartitionFile(rest, List.of())), partitioned.orElse(List.of()).stream());
    }
}
