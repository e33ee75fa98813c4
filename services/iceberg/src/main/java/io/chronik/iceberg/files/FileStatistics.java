package io.chronik.iceberg.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.iceberg.call.NewFile.ColumnStats;
import io.chronik.iceberg.columns.Field;
import io.chronik.schemas.DataType;
import io.chronik.sql.syntax.SqlNames;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.iceberg.util.BinaryUtil;
import org.apache.iceberg.util.UnicodeUtil;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.Statistics;
import org.jspecify.annotations.Nullable;

/// Finds the counts and bounds of a file that DuckDB has written. They come from its footer. Only a column for which
/// that lacks them is read again: one with NaN, or with long values that DuckDB cannot truncate.
///
/// Fields within lists and maps have none, because Iceberg has no filters on them.
final class FileStatistics {
    /// The limit for the top level, and again for the members of structs. Each adds to every entry of the manifests.
    private static final int MAX_FIELDS = 100;

    /// The limit in code points or bytes. That is less than the 256 bytes at which DuckDB truncates.
    private static final int MAX_BOUND_LENGTH = 48;

    /// Nobody filters by the order of whole records.
    private static final Set<String> WITHOUT_BOUNDS = Set.of("\"_value\"", "\"_raw\"");

    /// @param name its path in SQL
    /// @param rank orders nested fields so that the first members of all structs have statistics
    private record Leaf(Field field, String name, int rank) {}

    private final Database database;
    private final Path file;

    FileStatistics(Database database, Path file) {
        this.database = database;
        this.file = file;
    }

    Map<Integer, ColumnStats> of(List<Field> fields, ParquetFooter footer) {
        List<Leaf> leaves = new ArrayList<>();
        fields.forEach(field -> addLeaves(field, "", 0, leaves));
        Map<Integer, List<ColumnMetaData>> chunks = footer.chunks();
        Map<Integer, ColumnStats> columns = new TreeMap<>();
        Stream.concat(
                        leaves.stream().filter(leaf -> leaf.rank == 0).limit(MAX_FIELDS),
                        leaves.stream()
                                .filter(leaf -> leaf.rank > 0)
                                .sorted(Comparator.comparingInt(Leaf::rank))
                                .limit(MAX_FIELDS))
                .forEach(leaf -> {
                    List<ColumnMetaData> own = chunks.getOrDefault(leaf.field.id(), List.of());
                    if (own.stream()
                            .allMatch(chunk -> chunk.isSetStatistics()
                                    && chunk.getStatistics().isSetNull_count()))
                        columns.put(
                                leaf.field.id(),
                                describe(leaf, own)
                                        .withSize(own.stream()
                                                .mapToLong(ColumnMetaData::getTotal_compressed_size)
                                                .sum()));
                });
        return columns;
    }

    private static void addLeaves(Field field, String prefix, int rank, List<Leaf> leaves) {
        String name = prefix + SqlNames.quoted(field.label());
        if (field.children().isEmpty()) leaves.add(new Leaf(field, name, rank));
        if (!field.type().equals(Field.STRUCT)) return;
        for (int i = 0; i < field.children().size(); i++)
            addLeaves(field.children().get(i), name + ".", rank + 1 + i, leaves);
    }

    private ColumnStats describe(Leaf leaf, List<ColumnMetaData> chunks) {
        long nulls = chunks.stream()
                .mapToLong(chunk -> chunk.getStatistics().getNull_count())
                .sum();
        List<byte[]> ends = new ArrayList<>();
        boolean isComplete = true;
        for (ColumnMetaData chunk : chunks) {
            Statistics stats = chunk.getStatistics();
            if (stats.getNull_count() == chunk.getNum_values()) continue;
            if (stats.isSetMin_value() && stats.isSetMax_value())
                Collections.addAll(ends, stats.getMin_value(), stats.getMax_value());
            else isComplete = false;
        }
        ColumnStats counts = new ColumnStats(nulls, Optional.empty(), Optional.empty(), Optional.of(0L));
        if ((isComplete && ends.isEmpty()) || WITHOUT_BOUNDS.contains(leaf.name)) return counts;
        return switch (chunks.getFirst().getType()) {
            case DOUBLE ->
                isComplete && chunks.stream().allMatch(FileStatistics::hasNoNan)
                        ? ofDoubles(
                                nulls,
                                0,
                                ends.stream()
                                        .map(end -> littleEndian(end).getDouble())
                                        .toList())
                        : scanDoubles(leaf, nulls);
            case BYTE_ARRAY -> ofBytes(leaf, nulls, isComplete ? ends : scanBytes(leaf));
            case BOOLEAN, INT32, INT64, FIXED_LEN_BYTE_ARRAY -> {
                if (!isComplete) yield counts;
                List<BigInteger> numbers = ends.stream()
                        .map(end -> integer(chunks.getFirst(), end))
                        .toList();
                yield bounded(
                        nulls,
                        0,
                        text(leaf.field, Collections.min(numbers)),
                        text(leaf.field, Collections.max(numbers)));
            }
            case FLOAT, INT96 -> throw new IllegalStateException("a table has no " + leaf.field.sqlType());
        };
    }

    private static boolean hasNoNan(ColumnMetaData chunk) {
        return chunk.getStatistics().isSetNan_count() && chunk.getStatistics().getNan_count() == 0;
    }

    private ColumnStats scanDoubles(Leaf leaf, long nulls) {
        return scan(
                "count(*) FILTER (isnan(v)), min(v) FILTER (NOT isnan(v)), max(v) FILTER (NOT isnan(v))",
                leaf,
                row -> ofDoubles(
                        nulls,
                        row.getLong(1),
                        row.getObject(2) == null ? List.of() : List.of(row.getDouble(2), row.getDouble(3))));
    }

    /// DuckDB takes the two zeros for equal, and Iceberg orders them, so bounds at zero include both.
    private static ColumnStats ofDoubles(long nulls, long nans, List<Double> ends) {
        if (ends.isEmpty()) return bounded(nulls, nans, null, null);
        double min = Collections.min(ends);
        double max = Collections.max(ends);
        return bounded(nulls, nans, Double.toString(min == 0 ? -0.0 : min), Double.toString(max == 0 ? 0.0 : max));
    }

    /// One character more than a bound has shows that the value goes on.
    private List<byte[]> scanBytes(Leaf leaf) {
        String prefix = "v[1:" + (MAX_BOUND_LENGTH + 1) + "]";
        return scan(
                "hex(min(" + prefix + ")), hex(max(" + prefix + "))",
                leaf,
                row -> List.of(
                        HexFormat.of().parseHex(row.getString(1)),
                        HexFormat.of().parseHex(row.getString(2))));
    }

    /// A value that starts with nothing but the highest character has no shorter upper bound.
    private static ColumnStats ofBytes(Leaf leaf, long nulls, List<byte[]> ends) {
        byte[] min = Collections.min(ends, Arrays::compareUnsigned);
        byte[] max = Collections.max(ends, Arrays::compareUnsigned);
        if (leaf.field.sqlType().equals("BLOB"))
            return bounded(
                    nulls,
                    0,
                    base64(BinaryUtil.truncateBinaryMin(ByteBuffer.wrap(min), MAX_BOUND_LENGTH)),
                    base64(BinaryUtil.truncateBinaryMax(ByteBuffer.wrap(max), MAX_BOUND_LENGTH)));
        return bounded(
                nulls,
                0,
                UnicodeUtil.truncateStringMin(new String(min, UTF_8), MAX_BOUND_LENGTH),
                UnicodeUtil.truncateStringMax(new String(max, UTF_8), MAX_BOUND_LENGTH));
    }

    private <T> T scan(String aggregates, Leaf leaf, Database.ResultReader<T> reader) {
        String values = "SELECT file." + leaf.name + " AS v FROM read_parquet(" + SqlNames.literal(file.toString())
                + ", hive_partitioning = false) file";
        return database.query("SELECT " + aggregates + " FROM (" + values + ")", result -> {
            result.next();
            return reader.read(result);
        });
    }

    private static BigInteger integer(ColumnMetaData chunk, byte[] bytes) {
        return switch (chunk.getType()) {
            case INT32 -> BigInteger.valueOf(littleEndian(bytes).getInt());
            case INT64 -> BigInteger.valueOf(littleEndian(bytes).getLong());
            default -> new BigInteger(bytes);
        };
    }

    private static String text(Field field, BigInteger stored) {
        return switch (field.sqlType()) {
            case "INTEGER", "BIGINT" -> stored.toString();
            case "BOOLEAN" -> Boolean.toString(stored.signum() != 0);
            case "DATE" -> LocalDate.ofEpochDay(stored.longValue()).toString();
            case "TIMESTAMP", "TIMESTAMPTZ" ->
                LocalDate.EPOCH
                        .atStartOfDay()
                        .plus(stored.longValue(), ChronoUnit.MICROS)
                        .toString();
            default -> new BigDecimal(stored, ((DataType.Decimal) field.dataType()).scale()).toPlainString();
        };
    }

    private static ColumnStats bounded(long nulls, long nans, @Nullable String min, @Nullable String max) {
        return new ColumnStats(nulls, Optional.ofNullable(min), Optional.ofNullable(max), Optional.of(nans));
    }

    private static @Nullable String base64(@Nullable ByteBuffer bytes) {
        return bytes == null
                ? null
                : UTF_8.decode(Base64.getEncoder().encode(bytes)).toString();
    }

    private static ByteBuffer littleEndian(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
