package io.chronik.postgres.types;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A scalar, or an array of one dimension.
///
/// @param modifier PostgreSQL's `typmod`, which holds the precision and scale of a decimal; otherwise -1
public record PgType(Scalar scalar, boolean isArray, int modifier) {
    public static final PgType TEXT = new PgType(Scalar.TEXT, false, -1);

    private static final Pattern DECIMAL = Pattern.compile("DECIMAL\\((\\d{1,2}), ?(\\d{1,2})\\)");
    private static final Pattern LIST = Pattern.compile("(?s)(.*)\\[\\d*]");
    private static final Pattern NESTED = Pattern.compile("(?s)(STRUCT|TUPLE|MAP)\\b.*|.*]");
    private static final List<PgType> ALL = Stream.of(Scalar.values())
            .flatMap(scalar -> Stream.of(new PgType(scalar, false, -1), new PgType(scalar, true, -1)))
            .toList();

    public static List<PgType> all() {
        return ALL;
    }

    public static Optional<PgType> ofOid(int oid) {
        return ALL.stream().filter(type -> type.oid() == oid).findFirst();
    }

    /// Finds a type by any of its names in PostgreSQL, in lower case.
    public static Optional<PgType> ofName(String name) {
        String usual = switch (name) {
            case "int" -> "int4";
            case "float" -> "float8";
            case "decimal" -> "numeric";
            case "char" -> "bpchar";
            default -> name;
        };
        return ALL.stream()
                .filter(type -> type.name().equals(usual) || type.sqlName().equals(usual))
                .findFirst();
    }

    /// Structs, maps and lists of anything nested become `json`. Types that PostgreSQL lacks become `text`.
    public static PgType ofEngine(String type) {
        Matcher list = LIST.matcher(type);
        boolean isArray = list.matches();
        String element = isArray ? list.group(1) : type;
        if (NESTED.matcher(element).matches() || element.equals("JSON")) return new PgType(Scalar.JSON, false, -1);
        Matcher decimal = DECIMAL.matcher(element);
        if (!decimal.matches()) return new PgType(scalar(element), isArray, -1);
        int modifier = (Integer.parseInt(decimal.group(1)) << 16 | Integer.parseInt(decimal.group(2))) + 4;
        return new PgType(Scalar.NUMERIC, isArray, modifier);
    }

    private static Scalar scalar(String type) {
        return switch (type) {
            case "BOOLEAN" -> Scalar.BOOL;
            case "TINYINT", "UTINYINT", "SMALLINT" -> Scalar.INT2;
            case "USMALLINT", "INTEGER" -> Scalar.INT4;
            case "UINTEGER", "BIGINT" -> Scalar.INT8;
            case "UBIGINT", "HUGEINT", "UHUGEINT", "BIGNUM", "DECIMAL" -> Scalar.NUMERIC;
            case "OID" -> Scalar.OID;
            case "FLOAT" -> Scalar.FLOAT4;
            case "DOUBLE" -> Scalar.FLOAT8;
            case "BLOB" -> Scalar.BYTEA;
            case "DATE" -> Scalar.DATE;
            case "TIME", "TIME_NS" -> Scalar.TIME;
            case "TIMESTAMP", "TIMESTAMP_S", "TIMESTAMP_MS", "TIMESTAMP_NS" -> Scalar.TIMESTAMP;
            case "TIMESTAMPTZ", "TIMESTAMP WITH TIME ZONE", "TIMESTAMPTZ_NS" -> Scalar.TIMESTAMPTZ;
            case "INTERVAL" -> Scalar.INTERVAL;
            case "UUID" -> Scalar.UUID;
            default -> Scalar.TEXT;
        };
    }

    public int oid() {
        return isArray ? scalar.arrayOid : scalar.oid;
    }

    /// -1 if the size varies.
    public int sizeBytes() {
        return isArray ? -1 : scalar.sizeBytes;
    }

    /// The name as in `pg_type`, such as `int8` or `_int8`.
    public String name() {
        return (isArray ? "_" : "") + scalar.name().toLowerCase(Locale.ROOT);
    }

    /// The name as in SQL, such as `bigint` or `bigint[]`.
    public String sqlName() {
        return scalar.sqlName + (isArray ? "[]" : "");
    }

    public char category() {
        return isArray ? 'A' : scalar.category;
    }

    public PgType withArray(boolean array) {
        return new PgType(scalar, array, modifier);
    }
}
