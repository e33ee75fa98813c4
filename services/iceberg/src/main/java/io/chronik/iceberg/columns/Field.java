package io.chronik.iceberg.columns;

import io.chronik.schemas.DataType;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.table.columns.SqlTypes;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A typed column, or a part of one. It is stored in the table's properties.
///
/// @param id Iceberg's field id, or 0 before it has one. The keys of a map have the id after the map's.
/// @param member its name in the records; empty for an element, and for a value that is not an object
/// @param label its name in the table and its files; empty before it has one
/// @param type [#STRUCT], [#LIST], [#MAP], `DECIMAL(p,s)` or the name of a [DataType.Scalar]
public record Field(int id, Optional<String> member, String label, String type, List<Field> children) {
    public static final String STRUCT = "STRUCT";
    public static final String LIST = "LIST";
    public static final String MAP = "MAP";

    /// DuckDB cannot give an id to a field of this name.
    public static final String ID_NAME = "__duckdb_field_id";

    private static final String DECIMAL = "DECIMAL(";

    static Field of(Optional<String> member, DataType type) {
        return switch (type) {
            case DataType.Scalar scalar ->
                new Field(0, member, "", storable(scalar).name(), List.of());
            case DataType.Decimal(int precision, int scale) ->
                new Field(0, member, "", DECIMAL + precision + "," + scale + ")", List.of());
            case DataType.ListOf list ->
                new Field(
                        0,
                        member,
                        "",
                        LIST,
                        List.of(of(Optional.empty(), list.element()).labelled("element")));
            case DataType.MapOf map ->
                new Field(
                        0,
                        member,
                        "",
                        MAP,
                        List.of(of(Optional.empty(), map.value()).labelled("value")));
            case DataType.Struct(var members)
            when areUsable(members.stream().map(DataType.Member::name).toList()) ->
                new Field(
                        0,
                        member,
                        "",
                        STRUCT,
                        members.stream()
                                .map(each -> of(Optional.of(each.name()), each.type()))
                                .toList());
            case DataType.Struct _, DataType.Union _ -> of(member, DataType.Scalar.ANY);
        };
    }

    /// Format version 2 has no nanoseconds, and Spark cannot read a time of day.
    private static DataType.Scalar storable(DataType.Scalar type) {
        return switch (type) {
            case TIME, NANO_TIME, NANO_LOCAL_TIMESTAMP, NANO_TIMESTAMP -> DataType.Scalar.STRING;
            default -> type;
        };
    }

    static boolean areUsable(Collection<String> members) {
        return SqlTypes.areUsable(members) && members.stream().noneMatch(ID_NAME::equalsIgnoreCase);
    }

    public String name() {
        return member.orElse("value");
    }

    public Field element() {
        return children.getFirst();
    }

    /// The type, with the names of the records.
    public DataType dataType() {
        return dataType(Field::name, (_, _) -> {});
    }

    /// @param onStruct is given each struct with the labels of its members
    public DataType dataType(Function<Field, String> naming, BiConsumer<DataType.Struct, List<String>> onStruct) {
        if (type.startsWith(DECIMAL)) {
            int comma = type.indexOf(',');
            return new DataType.Decimal(
                    Integer.parseInt(type.substring(DECIMAL.length(), comma)),
                    Integer.parseInt(type.substring(comma + 1, type.length() - 1)));
        }
        return switch (type) {
            case LIST -> new DataType.ListOf(element().dataType(naming, onStruct));
            case MAP -> new DataType.MapOf(element().dataType(naming, onStruct));
            case STRUCT -> {
                var struct = new DataType.Struct(children.stream()
                        .map(child -> new DataType.Member(naming.apply(child), child.dataType(naming, onStruct)))
                        .toList());
                onStruct.accept(struct, children.stream().map(Field::label).toList());
                yield struct;
            }
            default -> DataType.Scalar.valueOf(type);
        };
    }

    /// DuckDB's name of the type in which the values are stored.
    public String sqlType() {
        return sqlType(leaf -> switch (leaf) {
            case "LONG" -> "BIGINT";
            case "LATIN1_BYTES", "BASE64_BYTES" -> "BLOB";
            case "LOCAL_TIMESTAMP" -> "TIMESTAMP";
            case "TIMESTAMP" -> "TIMESTAMPTZ";
            case "UNKNOWN", "ANY", "STRING", "MIXED", STRUCT -> "VARCHAR";
            default -> leaf;
        });
    }

    /// The same structure with other types for the fields that have no parts.
    public String sqlType(UnaryOperator<String> ofLeaf) {
        if (children.isEmpty()) return ofLeaf.apply(type);
        return switch (type) {
            case LIST -> element().sqlType(ofLeaf) + "[]";
            case MAP -> "MAP(VARCHAR, " + element().sqlType(ofLeaf) + ")";
            default ->
                children.stream()
                        .map(child -> SqlNames.quoted(child.label()) + " " + child.sqlType(ofLeaf))
                        .collect(Collectors.joining(", ", "STRUCT(", ")"));
        };
    }

    public boolean isTime() {
        return type.equals("DATE") || type.endsWith("TIMESTAMP");
    }

    /// This field and all within it.
    public Stream<Field> all() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(Field::all));
    }

    boolean isNested() {
        return type.equals(STRUCT) || !children.isEmpty();
    }

    boolean isUnknown() {
        return type.equals(DataType.Scalar.UNKNOWN.name());
    }

    /// Whether it can hold nothing but nulls, and lists and objects of them.
    boolean isBlank() {
        return all().allMatch(field -> field.isNested() || field.isUnknown());
    }

    Field with(List<Field> others) {
        return new Field(id, member, label, type, List.copyOf(others));
    }

    Field labelled(String other) {
        return new Field(id, member, other, type, children);
    }

    Field as(DataType other) {
        return of(member, other).labelled(label);
    }

    Field withId(int other) {
        return new Field(other, member, label, type, children);
    }
}
