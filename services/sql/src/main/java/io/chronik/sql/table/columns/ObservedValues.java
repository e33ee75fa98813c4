package io.chronik.sql.table.columns;

import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Decimal;
import io.chronik.schemas.DataType.ListOf;
import io.chronik.schemas.DataType.Member;
import io.chronik.schemas.DataType.Scalar;
import io.chronik.schemas.DataType.Struct;
import io.chronik.sql.table.json.IsoTime;
import io.chronik.sql.table.json.JsonNumbers;
import io.chronik.sql.table.json.JsonScanner;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What kinds of values were seen at one place in JSON records, such as in one field. Not thread-safe.
final class ObservedValues {
    static final int MAX_COLUMNS = 1_000;
    static final int MAX_STRUCT_FIELDS = 200;

    /// With fewer values of one kind, a field is text.
    private static final int DOMINANT_PERCENT = 75;

    /// With fewer dates among its strings, a field is text.
    private static final int DATE_PERCENT = 95;

    private static final int MAX_NAME_CHARS = 255;

    /// Shared by all places in a topic.
    static final class Budget {
        private final IsoTime time = new IsoTime();
        private int nestedFieldsLeft = DataType.MAX_FIELDS;
    }

    private final Budget budget;
    private final int depth;
    private final Map<String, ObservedValues> members = new LinkedHashMap<>();
    private @Nullable ObservedValues elements;
    private long booleans;
    private long numbers;
    private long strings;
    private long dates;
    private long arrays;
    private long objects;
    private DataType numberType = Scalar.LONG;
    private IsoTime.Form dateForm = IsoTime.Form.DATE;
    private boolean hasTooManyFields;

    ObservedValues(Budget budget, int depth) {
        this.budget = budget;
        this.depth = depth;
    }

    /// @param weight 1, or 0 for a value that only widens number and date types, or types a field that was always null
    /// @param required the name of a top-level field that is taken even beyond the limits
    void add(byte[] in, int start, int end, int weight, String required) {
        if (depth > 0 && count() == 0) weight = 1;
        switch (in[start]) {
            case 'n' -> {}
            case 't', 'f' -> booleans += weight;
            case '"' -> addString(in, start, end, weight);
            case '[' -> addArray(in, start, end, weight);
            case '{' -> addObject(in, start, end, weight, required);
            default -> addNumber(in, start, end, weight);
        }
    }

    private void addString(byte[] in, int start, int end, int weight) {
        strings += weight;
        IsoTime.Form form = budget.time.read(in, start + 1, end - 1);
        if (form == IsoTime.Form.NONE) return;
        dates += weight;
        if (form.compareTo(dateForm) > 0) dateForm = form;
    }

    private void addNumber(byte[] in, int start, int end, int weight) {
        numbers += weight;
        if (JsonNumbers.isLong(in, start, end)) return;
        boolean isExact = JsonNumbers.isInteger(in, start, end)
                && JsonNumbers.digitCount(in, start, end) <= TypeMerge.MAX_DECIMAL_DIGITS;
        numberType = TypeMerge.both(numberType, isExact ? new Decimal(TypeMerge.MAX_DECIMAL_DIGITS, 0) : Scalar.DOUBLE);
    }

    private void addArray(byte[] in, int start, int end, int weight) {
        arrays += weight;
        if (depth >= DataType.MAX_DEPTH) return;
        if (elements == null) elements = new ObservedValues(budget, depth + 1);
        ObservedValues all = elements;
        JsonScanner.forEachElement(in, start, end, (from, to) -> all.add(in, from, to, weight, ""));
    }

    private void addObject(byte[] in, int start, int end, int weight, String required) {
        objects += weight;
        if (depth >= DataType.MAX_DEPTH || (depth > 0 && hasTooManyFields)) return;
        int limit = depth > 0 ? MAX_STRUCT_FIELDS : columnLimit(in, start, end);
        JsonScanner.forEachMember(in, start, end, (name, from, to) -> {
            ObservedValues member = members.get(name);
            if (member == null && weight > 0)
                member = newMember(name, !name.isEmpty() && name.equalsIgnoreCase(required) ? 2 * limit : limit);
            if (member != null) member.add(in, from, to, weight, "");
        });
    }

    /// Records with too many fields leave room for the fields of ordinary records.
    private static int columnLimit(byte[] in, int start, int end) {
        if (end - start < 4 * MAX_COLUMNS) return MAX_COLUMNS;
        int[] count = {0};
        JsonScanner.forEachMember(in, start, end, (_, _, _) -> count[0]++);
        return count[0] > MAX_COLUMNS ? MAX_COLUMNS * 3 / 4 : MAX_COLUMNS;
    }

    private @Nullable ObservedValues newMember(String name, int limit) {
        if (members.size() >= limit || name.length() > MAX_NAME_CHARS || (depth > 0 && budget.nestedFieldsLeft == 0)) {
            hasTooManyFields = true;
            return null;
        }
        if (depth > 0) budget.nestedFieldsLeft--;
        ObservedValues member = new ObservedValues(budget, depth + 1);
        members.put(name, member);
        return member;
    }

    boolean hasTooManyFields() {
        return hasTooManyFields;
    }

    private long count() {
        return booleans + numbers + strings + arrays + objects;
    }

    DataType type() {
        long all = count();
        if (all == 0) return Scalar.UNKNOWN;
        if (depth == 0 && objects > 0) return struct();
        long dominant = Math.ceilDiv(all * DOMINANT_PERCENT, 100);
        if (booleans >= dominant) return Scalar.BOOLEAN;
        if (numbers >= dominant) return numberType;
        if (arrays >= dominant) return elements == null ? Scalar.ANY : new ListOf(elements.type());
        if (objects >= dominant) return hasTooManyFields || depth >= DataType.MAX_DEPTH ? Scalar.ANY : struct();
        if (strings < dominant) return arrays + objects > 0 ? Scalar.ANY : Scalar.STRING;
        if (dates * 100 < strings * DATE_PERCENT) return Scalar.STRING;
        return switch (dateForm) {
            case DATE -> Scalar.DATE;
            case LOCAL_TIMESTAMP -> Scalar.LOCAL_TIMESTAMP;
            case TIMESTAMP, NONE -> Scalar.TIMESTAMP;
        };
    }

    private Struct struct() {
        return new Struct(members.entrySet().stream()
                .map(member -> new Member(member.getKey(), member.getValue().type()))
                .toList());
    }
}
