package io.chronik.sql.table.columns;

import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.MapOf;
import io.chronik.schemas.DataType.Member;
import io.chronik.schemas.DataType.Scalar;
import java.util.List;
import java.util.stream.Stream;

/// A column, and where in a record its values come from.
///
/// @param member for a field, its name in the records, which can differ from the column's
public record ScanColumn(String name, Origin origin, Member member) {
    public enum Origin {
        PARTITION,
        OFFSET,
        TIMESTAMP,
        KEY,
        VALUE,
        HEADERS,
        TOMBSTONE,
        /// A member of the value.
        FIELD,
        /// A value that is not an object.
        WHOLE_VALUE
    }

    public static final ScanColumn TOMBSTONE = of("_tombstone", Origin.TOMBSTONE, Scalar.BOOLEAN);

    static final List<ScanColumn> FIXED = List.of(
            of("_partition", Origin.PARTITION, Scalar.LONG),
            of("_offset", Origin.OFFSET, Scalar.LONG),
            of("_timestamp", Origin.TIMESTAMP, Scalar.TIMESTAMP),
            of("_key", Origin.KEY, Scalar.STRING),
            of("_value", Origin.VALUE, Scalar.STRING),
            of("_headers", Origin.HEADERS, new MapOf(Scalar.STRING)));

    static final List<String> RESERVED_NAMES = Stream.concat(FIXED.stream(), Stream.of(TOMBSTONE))
            .map(ScanColumn::name)
            .toList();

    static ScanColumn of(String name, Origin origin, DataType type) {
        return new ScanColumn(name, origin, new Member(name, type));
    }

    /// The names in the records, each once.
    public static List<String> fieldNames(List<ScanColumn> columns) {
        return columns.stream()
                .filter(column -> column.origin == Origin.FIELD)
                .map(column -> column.member.name())
                .distinct()
                .toList();
    }

    /// Whether the records decide its type.
    public boolean isTyped() {
        return origin == Origin.FIELD || origin == Origin.WHOLE_VALUE;
    }

    public DataType type() {
        return member.type();
    }

    public String sqlType() {
        return origin == Origin.PARTITION ? "INTEGER" : SqlTypes.name(type());
    }

    /// The expression that converts the table function's column `raw` to this column's type.
    public String expression(String raw) {
        return origin == Origin.PARTITION ? raw + "::INTEGER" : SqlTypes.conversion(type(), raw);
    }
}
