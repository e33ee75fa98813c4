package io.chronik.iceberg.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.iceberg.call.NewFile;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Field;
import io.chronik.iceberg.state.TableKeys;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.DateTimeUtil;
import org.jspecify.annotations.Nullable;

/// Describes columns and files in Iceberg's terms. Pure.
final class IcebergTypes {
    /// Nodes of an older release send bounds of these types in another notation, or without regard to NaN.
    private static final Set<Type.TypeID> NOT_FROM_OLDER_NODES =
            Set.of(Type.TypeID.DOUBLE, Type.TypeID.BOOLEAN, Type.TypeID.BINARY);

    private IcebergTypes() {}

    static Schema schema(Columns columns) {
        return schema(columns, new Schema());
    }

    /// The schema, with the comments that `former` has for the same names.
    static Schema schema(Columns columns, Schema former) {
        return new Schema(fields(columns.all(), former.asStruct()));
    }

    static List<Types.NestedField> fields(List<Field> fields, @Nullable Type former) {
        return fields.stream().map(field -> field(field, former)).toList();
    }

    private static Types.NestedField field(Field field, @Nullable Type formerParent) {
        Optional<Types.NestedField> former = formerParent instanceof Type.NestedType parent
                ? parent.fields().stream()
                        .filter(each -> each.name().equals(field.label()))
                        .findFirst()
                : Optional.empty();
        return Types.NestedField.optional(
                field.id(),
                field.label(),
                type(field, former.map(Types.NestedField::type).orElse(null)),
                former.map(Types.NestedField::doc).orElse(null));
    }

    private static Type type(Field field, @Nullable Type former) {
        return switch (field.children().isEmpty() ? field.sqlType() : field.type()) {
            case Field.STRUCT -> Types.StructType.of(fields(field.children(), former));
            case Field.LIST ->
                Types.ListType.ofOptional(
                        field.element().id(), field(field.element(), former).type());
            case Field.MAP ->
                Types.MapType.ofOptional(
                        field.id() + 1,
                        field.element().id(),
                        Types.StringType.get(),
                        field(field.element(), former).type());
            case "INTEGER" -> Types.IntegerType.get();
            case "BIGINT" -> Types.LongType.get();
            case "VARCHAR" -> Types.StringType.get();
            case "BLOB" -> Types.BinaryType.get();
            default -> Types.fromPrimitiveString(field.sqlType());
        };
    }

    /// Ignores comments and the order of fields.
    static boolean areAlike(Schema one, Schema other) {
        return one.idToName().equals(other.idToName())
                && one.idToName().keySet().stream()
                        .allMatch(id -> one.findType(id).isNestedType()
                                || one.findType(id).equals(other.findType(id)));
    }

    static DataFile dataFile(NewFile file, TableKeys keys, Schema schema, PartitionSpec spec, StructLike partition) {
        Map<Integer, Long> sizes = new TreeMap<>();
        Map<Integer, Long> values = new TreeMap<>();
        Map<Integer, Long> nulls = new TreeMap<>();
        Map<Integer, Long> nans = new TreeMap<>();
        Map<Integer, ByteBuffer> lower = new TreeMap<>();
        Map<Integer, ByteBuffer> upper = new TreeMap<>();
        file.columns().forEach((id, stats) -> {
            Type type = schema.findType(id);
            if (type == null) return;
            stats.sizeBytes().ifPresent(size -> sizes.put(id, size));
            values.put(id, file.records());
            nulls.put(id, stats.nulls());
            if (type.typeId() == Type.TypeID.DOUBLE) stats.nans().ifPresent(count -> nans.put(id, count));
            if (stats.nans().isEmpty() && NOT_FROM_OLDER_NODES.contains(type.typeId())) return;
            Optional<ByteBuffer> min = stats.min().flatMap(text -> bound(type, text));
            Optional<ByteBuffer> max = stats.max().flatMap(text -> bound(type, text));
            if (min.isEmpty() || max.isEmpty()) return;
            lower.put(id, min.get());
            upper.put(id, max.get());
        });
        return DataFiles.builder(spec)
                .withPartition(partition)
                .withPath(keys.urlOf(file.key()))
                .withFormat(FileFormat.PARQUET)
                .withFileSizeInBytes(file.sizeBytes())
                .withMetrics(new Metrics(file.records(), sizes, values, nulls, nans, lower, upper))
                .build();
    }

    /// Parses a bound, also in DuckDB's notation of times, which nodes of an older release send.
    private static Optional<ByteBuffer> bound(Type type, String text) {
        try {
            Object value = switch (type.typeId()) {
                case INTEGER -> Integer.valueOf(text);
                case LONG -> Long.valueOf(text);
                case DECIMAL ->
                    new BigDecimal(text).setScale(((Types.DecimalType) type).scale(), RoundingMode.UNNECESSARY);
                case DATE -> DateTimeUtil.isoDateToDays(text);
                case TIMESTAMP ->
                    DateTimeUtil.isoTimestampToMicros(text.replace(' ', 'T').replaceFirst("\\+00$", ""));
                case STRING -> text;
                case DOUBLE -> Double.valueOf(text);
                case BOOLEAN -> Boolean.valueOf(text);
                case BINARY -> ByteBuffer.wrap(Base64.getDecoder().decode(text));
                default -> null;
            };
            return Optional.ofNullable(value).map(known -> Conversions.toByteBuffer(type, known));
        } catch (DateTimeException infiniteOrAncient) {
            return Optional.empty();
        }
    }

    /// Some readers find the data file of position deletes by the bounds of their paths.
    static DeleteFile deleteFile(NewFile file, TableKeys keys, PartitionSpec spec, DataFile data) {
        String dataUrl = data.location();
        Map<Integer, ByteBuffer> path =
                Map.of(MetadataColumns.DELETE_FILE_PATH.fieldId(), ByteBuffer.wrap(dataUrl.getBytes(UTF_8)));
        return FileMetadata.deleteFileBuilder(spec)
                .withPartition(data.partition())
                .ofPositionDeletes()
                .withPath(keys.urlOf(file.key()))
                .withFormat(FileFormat.PARQUET)
                .withFileSizeInBytes(file.sizeBytes())
                .withReferencedDataFile(dataUrl)
                // The sizes are optional, but pyiceberg cannot list an entry without them.
                .withMetrics(new Metrics(file.records(), Map.of(), null, null, null, path, path))
                .build();
    }
}
