package io.chronik.iceberg.call;

import io.chronik.admin.schema.LaterVersions;
import java.util.List;
import java.util.Optional;

/// The result of a [Write].
///
/// @param parts what the file covers, each with its last record
/// @param needsColumns whether the records would change the columns
/// @param problem why some ranges could not be read
/// @param truncated the partitions that have another record in place of their last one
public record Written(
        Optional<NewFile> file,
        List<Write.Part> parts,
        boolean needsColumns,
        List<LaterVersions.Basis> bases,
        Optional<String> problem,
        List<Integer> truncated) {
    public static Written failed(String problem) {
        return new Written(Optional.empty(), List.of(), false, List.of(), Optional.of(problem), List.of());
    }
}
