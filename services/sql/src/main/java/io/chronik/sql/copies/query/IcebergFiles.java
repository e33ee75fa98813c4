package io.chronik.sql.copies.query;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.schema.LaterVersions;
import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import io.chronik.schemas.DataType;
import io.chronik.sql.table.IcebergUse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/// The files of an Iceberg table that a node has cached for queries.
///
/// @param ranges in these, the files together have one row for each committed record, with all of its value. They are
///     sorted by partition and offset.
/// @param columns one for each field of the records
/// @param schemas of the files' records
/// @param bases the versions by which those were resolved
/// @param digests of the schemas that their ids meant, as far as the table has recorded that
public record IcebergFiles(
        List<CoveredRange> ranges,
        List<CachedFile> files,
        List<FieldColumn> columns,
        List<IcebergUse.WriterSchema> schemas,
        Set<LaterVersions.Basis> bases,
        Optional<Map<Integer, String>> digests) {
    public static final Extension<Request, IcebergFiles> EXTENSION =
            new Extension<>(Tags.ICEBERG_FILES, "Iceberg tables", Request.class, IcebergFiles.class);
    public static final IcebergFiles NONE =
            new IcebergFiles(List.of(), List.of(), List.of(), List.of(), Set.of(), Optional.empty());

    /// A path in the data directory. It has a directory for each topic id.
    public static final String DIRECTORY = "iceberg/cache";

    /// The child of a query sends it to its node, in the name of the query's principal.
    public record Request(Uuid topicId, List<PartitionRange> ranges) {}

    /// @param records an estimate if the range has only a part of a file
    public record CoveredRange(PartitionRange range, long records) {}

    /// @param modifiedNs the file's modification time when its checksum was verified
    /// @param isWhole whether all its rows are in the ranges
    public record CachedFile(String name, long sizeBytes, int crc32c, long modifiedNs, boolean isWhole) {}

    /// @param field its name in the records
    /// @param type see [#typeOf]
    public record FieldColumn(String field, int id, Optional<String> type) {}

    /// Empty for JSON and nested types, which a table stores otherwise than a query reads them.
    public static Optional<String> typeOf(DataType type) {
        if (type instanceof DataType.Decimal(int precision, int scale))
            return Optional.of("DECIMAL(" + precision + "," + scale + ")");
        return type instanceof DataType.Scalar scalar && scalar != DataType.Scalar.ANY
                ? Optional.of(scalar.name())
                : Optional.empty();
    }
}
