package io.chronik.admin.load;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What all the cells of a column have in common.
final class ColumnSurvey {
    /// A cell, for messages.
    record Example(long line, String text) {}

    /// A number would lose the sign or the zeros of a phone number or an id. Programs write an exponent with a
    /// sign or after a fraction, so `12E3` is an id too.
    private static final Pattern CODE = Pattern.compile("\\+.*|-?0\\d.*|\\d+[eE]\\d+");

    /// Beyond 64 bits it is an id, which most JSON parsers would round.
    private static final Pattern LONG_INTEGER = Pattern.compile("-?\\d{19,400}");

    private static final Pattern UNSEPARATED = Pattern.compile("[-+\u2212\\deE]*");

    private final EnumMap<DecimalMark, Example> notNumber = new EnumMap<>(DecimalMark.class);
    private final Map<DecimalMark, Example> proofs = new EnumMap<>(DecimalMark.class);
    private @Nullable Example separated;
    private long values;
    private long numbers;
    private long decimalCommas;
    private long otherCommas;
    private long booleans;
    private long containers;
    private boolean hasCode;
    private boolean hasOtherSeparator;

    void add(long line, String cell) {
        String text = CsvTable.stripped(cell);
        if (text.isEmpty()) return;
        values++;
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) booleans++;
        boolean opens = text.startsWith("{") || text.startsWith("[");
        if (opens && containers == values - 1 && JsonSyntax.problem(text).isEmpty()) containers++;
        if (DecimalMark.nonFinite(text) != null) return;
        if (DecimalMark.isPlainInteger(text)) {
            numbers++;
            return;
        }
        String point = DecimalMark.POINT.toJson(text);
        String comma = DecimalMark.COMMA.toJson(text);
        if (point == null) notNumber.putIfAbsent(DecimalMark.POINT, new Example(line, text));
        if (comma == null) notNumber.putIfAbsent(DecimalMark.COMMA, new Example(line, text));
        if (point == null && comma == null) return;
        numbers++;
        hasCode |= CODE.matcher(text).matches()
                || (LONG_INTEGER.matcher(text).matches() && new BigInteger(text).bitLength() >= Long.SIZE);
        if (comma == null && text.indexOf('.') >= 0) proofs.putIfAbsent(DecimalMark.POINT, new Example(line, text));
        if (point == null && text.indexOf(',') >= 0) {
            proofs.putIfAbsent(DecimalMark.COMMA, new Example(line, text));
            decimalCommas++;
        } else if (text.indexOf(',') >= 0) {
            otherCommas++;
        }
        if (UNSEPARATED.matcher(text).matches()) return;
        if (separated == null) separated = new Example(line, text);
        hasOtherSeparator |= !UNSEPARATED.matcher(text.replaceFirst("\\.", "")).matches();
    }

    /// The type that fits every cell.
    CellType type(@Nullable DecimalMark given) {
        if (values == 0) return CellType.TEXT;
        if (booleans == values) return CellType.BOOLEAN;
        if (containers == values) return CellType.JSON;
        return numbers > 0 && !hasCode && firstNonNumber(given).isEmpty() ? CellType.NUMBER : CellType.TEXT;
    }

    /// The cell that keeps the column from being numbers, if most cells are numbers.
    Optional<Example> outlier(@Nullable DecimalMark given) {
        return !hasCode && 2 * numbers >= values ? firstNonNumber(given) : Optional.empty();
    }

    private Optional<Example> firstNonNumber(@Nullable DecimalMark given) {
        if (given != null) return Optional.ofNullable(notNumber.get(given));
        if (notNumber.size() < DecimalMark.values().length) return Optional.empty();
        return notNumber.values().stream().max(Comparator.comparingLong(Example::line));
    }

    /// For each decimal mark, the first cell that is a number only with it, such as `1,5` or `1,234.5`.
    Map<DecimalMark, Example> proofs() {
        return proofs;
    }

    /// Whether most commas could separate thousands, so that the others may be typing errors.
    boolean hasMostlyThousands() {
        return otherCommas > decimalCommas;
    }

    /// The first number that is more than digits.
    Optional<Example> separated() {
        return Optional.ofNullable(separated);
    }

    /// Whether no number has another separator than one point.
    boolean hasOnlyPoints() {
        return !hasOtherSeparator;
    }
}
