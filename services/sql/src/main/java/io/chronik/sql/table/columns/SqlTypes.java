package io.chronik.sql.table.columns;

import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Decimal;
import io.chronik.schemas.DataType.ListOf;
import io.chronik.schemas.DataType.MapOf;
import io.chronik.schemas.DataType.Member;
import io.chronik.schemas.DataType.Scalar;
import io.chronik.schemas.DataType.Struct;
import io.chronik.schemas.DataType.Union;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.table.json.JsonStrings;
import io.chronik.sql.table.json.TextBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/// Maps types to DuckDB's. A Java table function can only fill vectors of scalars, so it hands over nested values as
/// JSON, and an expression converts them.
public final class SqlTypes {
    /// How the table function hands over a value.
    public enum Transport {
        BOOLEAN,
        /// Holds integers, and also dates in days and timestamps in microseconds.
        BIGINT,
        DOUBLE,
        VARCHAR
    }

    private static final Pattern CONTROL_CHARACTER = Pattern.compile("\\p{Cntrl}");

    private SqlTypes() {}

    public static Transport transport(DataType type) {
        if (!(type instanceof Scalar scalar)) return Transport.VARCHAR;
        return switch (scalar) {
            case BOOLEAN -> Transport.BOOLEAN;
            case LONG, DATE, LOCAL_TIMESTAMP, TIMESTAMP -> Transport.BIGINT;
            case DOUBLE -> Transport.DOUBLE;
            case UNKNOWN,
                    ANY,
                    NUMBER,
                    STRING,
                    MIXED,
                    LATIN1_BYTES,
                    BASE64_BYTES,
                    TIME,
                    NANO_TIME,
                    NANO_LOCAL_TIMESTAMP,
                    NANO_TIMESTAMP -> Transport.VARCHAR;
        };
    }

    static String name(DataType type) {
        return name(type, false);
    }

    static String conversion(DataType type, String raw) {
        String name = name(type);
        if (type == Scalar.DATE) return "make_date(" + raw + "::INTEGER)";
        if (type == Scalar.LOCAL_TIMESTAMP) return timestamp("make_timestamp", raw, name);
        if (type == Scalar.TIMESTAMP) return timestamp("make_timestamptz", raw, name);
        if (type instanceof Scalar || type instanceof Decimal || isOpaque(type)) return raw + "::" + name;
        TextBuffer structure = new TextBuffer(name.length());
        JsonStrings.quote(name(type, true).getBytes(StandardCharsets.UTF_8), structure);
        String literal = new String(structure.toArray(), StandardCharsets.UTF_8).replace("'", "''");
        return "from_json(" + raw + ", '" + literal + "')::" + name;
    }

    private static String timestamp(String function, String raw, String type) {
        return "CASE " + raw + " WHEN " + Long.MAX_VALUE + " THEN 'infinity'::" + type + " WHEN " + -Long.MAX_VALUE
                + " THEN '-infinity'::" + type + " ELSE " + function + "(" + raw + ") END";
    }

    /// Whether a struct can have fields of exactly these names.
    public static boolean areUsable(Collection<String> names) {
        Set<String> taken = new HashSet<>();
        return names.stream()
                .allMatch(name -> printable(name).equals(name) && taken.add(name.toLowerCase(Locale.ROOT)));
    }

    /// Whether the type is, or has within it, one of `scalars`.
    public static boolean contains(DataType type, Scalar... scalars) {
        return switch (type) {
            case ListOf list -> contains(list.element(), scalars);
            case MapOf map -> contains(map.value(), scalars);
            case Struct struct -> struct.members().stream().anyMatch(member -> contains(member.type(), scalars));
            case Scalar scalar -> List.of(scalars).contains(scalar);
            case Decimal _, Union _ -> false;
        };
    }

    /// Adds the lower-case names of a column or its fields that have nanoseconds, each with its type in microseconds.
    public static void addNanosecondNames(String name, DataType type, Map<String, String> types) {
        if (type instanceof Struct struct)
            struct.members().forEach(member -> addNanosecondNames(member.name(), member.type(), types));
        else if (type == Scalar.NANO_TIMESTAMP) types.put(SqlNames.fold(name), "TIMESTAMPTZ");
        else if (type == Scalar.NANO_LOCAL_TIMESTAMP) types.put(SqlNames.fold(name), "TIMESTAMP");
        else if (type == Scalar.NANO_TIME) types.put(SqlNames.fold(name), "TIME");
    }

    /// Whether values stay JSON. DuckDB has no struct without fields.
    private static boolean isOpaque(DataType type) {
        return type == Scalar.ANY
                || type instanceof Union
                || (type instanceof Struct struct && struct.members().isEmpty());
    }

    /// The members' names in SQL, which ignores case. Of names that clash, the one with most lower case at its start
    /// stays, and the others get a suffix such as `_1`.
    static List<String> names(List<Member> members, List<String> reserved) {
        Set<String> taken = new HashSet<>(reserved);
        Map<String, String> names = new HashMap<>();
        List<String> sorted = members.stream()
                .map(Member::name)
                .sorted(Comparator.reverseOrder())
                .toList();
        for (String name : sorted) {
            if (printable(name).equals(name) && taken.add(name.toLowerCase(Locale.ROOT))) names.put(name, name);
        }
        for (String name : sorted) {
            for (int suffix = 1; !names.containsKey(name); suffix++) {
                String candidate = printable(name) + "_" + suffix;
                if (taken.add(candidate.toLowerCase(Locale.ROOT))) names.put(name, candidate);
            }
        }
        return members.stream()
                .map(member -> Objects.requireNonNull(names.get(member.name())))
                .toList();
    }

    public static String printable(String name) {
        return name.isEmpty() ? "field" : CONTROL_CHARACTER.matcher(name).replaceAll("_");
    }

    /// @param isForParsing whether to name VARCHAR for what `from_json` would not convert exactly
    private static String name(DataType type, boolean isForParsing) {
        return switch (type) {
            case Scalar scalar ->
                switch (scalar) {
                    case UNKNOWN, NUMBER, STRING, MIXED -> "VARCHAR";
                    case ANY -> isForParsing ? "VARCHAR" : "JSON";
                    case NANO_TIME -> isForParsing ? "VARCHAR" : "TIME_NS";
                    case NANO_LOCAL_TIMESTAMP -> isForParsing ? "VARCHAR" : "TIMESTAMP_NS";
                    case NANO_TIMESTAMP -> isForParsing ? "VARCHAR" : "TIMESTAMPTZ_NS";
                    case BOOLEAN, DOUBLE, DATE, TIME -> scalar.name();
                    case LONG -> "BIGINT";
                    case LATIN1_BYTES, BASE64_BYTES -> isForParsing ? "VARCHAR" : "BLOB";
                    case LOCAL_TIMESTAMP -> "TIMESTAMP";
                    case TIMESTAMP -> "TIMESTAMP WITH TIME ZONE";
                };
            case Decimal(int precision, int scale) ->
                isForParsing ? "VARCHAR" : "DECIMAL(" + precision + "," + scale + ")";
            case ListOf list -> name(list.element(), isForParsing) + "[]";
            case MapOf map -> "MAP(VARCHAR, " + name(map.value(), isForParsing) + ")";
            case Struct(List<Member> members)
            when !members.isEmpty() -> {
                StringJoiner fields = new StringJoiner(", ", "STRUCT(", ")");
                members.forEach(
                        member -> fields.add(SqlNames.quoted(member.name()) + " " + name(member.type(), isForParsing)));
                yield fields.toString();
            }
            case Struct _, Union _ -> "JSON";
        };
    }
}
