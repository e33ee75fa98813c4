package io.chronik.iceberg.columns;

import io.chronik.schemas.DataType;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/// Compares a table's columns with those that they have evolved into. Pure.
public record TypeChanges(Columns from, Columns to) {
    private static final int MAX_LONG_DECIMAL_DIGITS = 18;

    /// Whether the existing files can be read with the new columns, so that only the metadata changes.
    public boolean keepFiles() {
        return allPairs(from.stored(), to.stored(), TypeChanges::isReadable);
    }

    /// Whether a running job that still has the former columns gets the right value or an error from the new files.
    public boolean cannotBeMisread() {
        return allPairs(from.stored(), to.stored(), (old, next) -> allLeaves(old, next, TypeChanges::isNoticed));
    }

    /// Whether the only changes that need new files are from integers to doubles, or from nulls to a simple type.
    public boolean areCasts() {
        return allPairs(from.stored(), to.stored(), (old, next) -> allLeaves(old, next, TypeChanges::isCast));
    }

    private static boolean isCast(Field old, Field next) {
        return old.isUnknown()
                ? !next.isNested()
                : old.dataType() == DataType.Scalar.LONG && next.dataType() == DataType.Scalar.DOUBLE;
    }

    /// The former columns that need new files.
    public List<Field> retyped() {
        return IntStream.range(0, from.stored().size())
                .filter(i -> !isReadable(from.stored().get(i), to.stored().get(i)))
                .mapToObj(from.stored()::get)
                .toList();
    }

    static boolean isReadable(Field old, Field next) {
        if (old.id() != next.id()) return false;
        if (haveSameShape(old, next)) return allPairs(old.children(), next.children(), TypeChanges::isReadable);
        if (old.dataType() instanceof DataType.Decimal narrow && next.dataType() instanceof DataType.Decimal wide)
            return narrow.scale() == wide.scale() && narrow.precision() <= wide.precision();
        // As JSON, a string has quotes.
        return old.sqlType().equals(next.sqlType())
                && (old.isBlank()
                        || (old.dataType() == DataType.Scalar.ANY) == (next.dataType() == DataType.Scalar.ANY));
    }

    static boolean haveSameShape(Field old, Field next) {
        return old.type().equals(next.type())
                && !old.children().isEmpty()
                && old.children().size() <= next.children().size();
    }

    /// Readers reject another physical type, but take an integer for a time, and ignore a file's decimal scale.
    private static boolean isNoticed(Field old, Field next) {
        boolean wasLong = old.dataType() == DataType.Scalar.LONG;
        if (old.isBlank()) return true;
        if (old.dataType() instanceof DataType.Decimal) return false;
        if (next.dataType() instanceof DataType.Decimal decimal)
            return decimal.precision() > MAX_LONG_DECIMAL_DIGITS
                    && (wasLong || old.dataType() == DataType.Scalar.DOUBLE);
        return !(wasLong && next.isTime()) && !(old.isTime() && next.dataType() == DataType.Scalar.LONG);
    }

    /// Tests the innermost fields that need new files.
    private static boolean allLeaves(Field old, Field next, BiPredicate<Field, Field> test) {
        if (isReadable(old, next)) return true;
        if (old.id() != next.id()) return false;
        if (!haveSameShape(old, next)) return test.test(old, next);
        return allPairs(old.children(), next.children(), (was, is) -> allLeaves(was, is, test));
    }

    private static boolean allPairs(List<Field> old, List<Field> next, BiPredicate<Field, Field> test) {
        return IntStream.range(0, old.size()).allMatch(i -> test.test(old.get(i), next.get(i)));
    }
}
