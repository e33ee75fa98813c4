package io.chronik.sql.table.columns;

import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Decimal;
import io.chronik.schemas.DataType.ListOf;
import io.chronik.schemas.DataType.MapOf;
import io.chronik.schemas.DataType.Member;
import io.chronik.schemas.DataType.Scalar;
import io.chronik.schemas.DataType.Struct;
import io.chronik.schemas.DataType.Union;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Finds a type that holds the values of two others, such as those of two versions of a schema.
final class TypeMerge {
    static final int MAX_DECIMAL_DIGITS = 38;

    private static final Decimal LONG_DIGITS = new Decimal(19, 0);
    private static final List<Scalar> TIMES = List.of(Scalar.DATE, Scalar.LOCAL_TIMESTAMP, Scalar.TIMESTAMP);

    private TypeMerge() {}

    /// An equivalent type without unions, and without decimals that DuckDB lacks.
    static DataType simplify(DataType type) {
        return switch (type) {
            case Scalar _ -> type;
            case Decimal(int precision, int scale) ->
                precision <= MAX_DECIMAL_DIGITS && scale >= 0 && scale <= precision ? type : Scalar.DOUBLE;
            case ListOf list -> new ListOf(simplify(list.element()));
            case MapOf map -> new MapOf(simplify(map.value()));
            case Struct struct ->
                new Struct(struct.members().stream()
                        .map(member -> new Member(member.name(), simplify(member.type())))
                        .toList());
            case Union union ->
                union.branches().stream().map(TypeMerge::simplify).reduce(Scalar.UNKNOWN, TypeMerge::both);
        };
    }

    /// Both types must be [simple][#simplify].
    static DataType both(DataType a, DataType b) {
        return merge(a, b, false);
    }

    /// Where the two contradict each other, the schema wins.
    static DataType withSchema(DataType inferred, DataType declared) {
        return merge(inferred, declared, true);
    }

    private static DataType merge(DataType a, DataType b, boolean prefersB) {
        if (a == Scalar.UNKNOWN || a.equals(b)) return b;
        if (b == Scalar.UNKNOWN) return a;
        if (a instanceof Struct x && b instanceof Struct y) return members(x, y, prefersB);
        if (a instanceof ListOf x && b instanceof ListOf y)
            return new ListOf(merge(x.element(), y.element(), prefersB));
        if (a instanceof MapOf x && b instanceof MapOf y) return new MapOf(merge(x.value(), y.value(), prefersB));
        if (isNumber(a) && isNumber(b)) return number(a, b);
        if (a instanceof Scalar x && b instanceof Scalar y && TIMES.contains(x) && TIMES.contains(y))
            return x.compareTo(y) > 0 ? x : y;
        if (prefersB) return b;
        return isNested(a) || isNested(b) ? Scalar.ANY : Scalar.STRING;
    }

    private static Struct members(Struct a, Struct b, boolean prefersB) {
        Map<String, Member> members = new LinkedHashMap<>();
        a.members().forEach(member -> members.put(member.name(), member));
        for (Member member : b.members()) {
            members.merge(member.name(), member, (x, y) -> new Member(x.name(), merge(x.type(), y.type(), prefersB)));
        }
        return new Struct(List.copyOf(members.values()));
    }

    private static DataType number(DataType a, DataType b) {
        if (a == Scalar.DOUBLE || b == Scalar.DOUBLE) return Scalar.DOUBLE;
        Decimal x = a instanceof Decimal decimal ? decimal : LONG_DIGITS;
        Decimal y = b instanceof Decimal decimal ? decimal : LONG_DIGITS;
        int scale = Math.max(x.scale(), y.scale());
        return simplify(new Decimal(scale + Math.max(x.precision() - x.scale(), y.precision() - y.scale()), scale));
    }

    private static boolean isNumber(DataType type) {
        return type == Scalar.LONG || type == Scalar.DOUBLE || type instanceof Decimal;
    }

    private static boolean isNested(DataType type) {
        return type == Scalar.ANY || type instanceof Struct || type instanceof ListOf || type instanceof MapOf;
    }
}
