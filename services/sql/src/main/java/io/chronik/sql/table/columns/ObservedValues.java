package io.chronik.sql.table.columns;

import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Decimal;
import io.chronik.schemas.DataType.ListOf;
import io.chronik.schemas.DataType.MapOf;
import io.chronik.schemas.DataType.Member;
import io.chronik.schemas.DataType.Scalar;
import io.chronik.schemas.DataType.Struct;
import io.chronik.schemas.DataType.Union;
import io.chronik.sql.table.json.IsoTime;
import io.chronik.sql.table.json.JsonScanner;
import io.chronik.sql.table.json.JsonStrings;
import io.chronik.sql.table.json.TextBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What is known about the values at one place in records, such as in one field, and the type that holds them all.
/// That type does not depend on the order of the records. Not thread-safe.
final class ObservedValues {
    static final int MAX_STRUCT_FIELDS = 200;
    private static final int MAX_TOP_FIELDS = 20_000;
    private static final int MAX_NAME_CHARS = 255;

    /// Shared by all places of a [TopicShape].
    static final class Context {
        /// It bounds the memory. An object with a further field is JSON.
        private static final int MAX_PLACES = 60_000;

        private final IsoTime time = new IsoTime();
        int places;
        int spareScale;
        boolean ignoresStrays;

        /// Whether new fields are sorted by name behind the others, because they may be met in any order.
        boolean isLate;

        /// Top-level names that are taken also beyond the limits.
        Predicate<String> isRequired = _ -> false;
    }

    private final Context context;
    private final int depth;
    private final byte[] quotedName;
    private final ObservedScalars scalars = new ObservedScalars();
    /// Null unless strays are ignored.
    private final @Nullable ValueKinds kinds;

    private Map<String, ObservedValues> members = Map.of();

    /// The elements of an array, or of a map.
    private @Nullable ObservedValues elements;

    /// The member that came first in the last object, and the one that came after this one.
    private @Nullable ObservedValues first;

    private @Nullable ObservedValues next;
    private boolean isObject;
    private boolean isArray;
    private boolean isMap;
    private boolean isAny;
    private boolean isLate = true;
    private boolean isDeclared;
    private boolean lacksFields;
    private int undeclaredCount;

    ObservedValues(Context context, int depth, String name) {
        this.context = context;
        this.depth = depth;
        kinds = context.ignoresStrays ? new ValueKinds() : null;
        TextBuffer quoted = new TextBuffer(name.length() + 2);
        JsonStrings.quote(name.getBytes(StandardCharsets.UTF_8), quoted);
        quotedName = quoted.toArray();
        context.places++;
    }

    /// Comes before any value.
    void declare(DataType type) {
        if (kinds != null) kinds.declare(type);
        switch (type) {
            case Scalar scalar -> {
                isAny |= scalar == Scalar.ANY;
                scalars.declare(scalar);
            }
            case Decimal decimal -> scalars.declare(decimal);
            case Union union -> union.branches().forEach(this::declare);
            case ListOf list -> {
                isArray = true;
                elements().declare(list.element());
            }
            case MapOf map -> {
                isMap = true;
                elements().declare(map.value());
            }
            case Struct struct -> {
                isObject = true;
                for (Member field : struct.members()) {
                    ObservedValues member = member(field.name());
                    member.isDeclared = true;
                    member.isLate = false;
                    member.declare(field.type());
                }
            }
        }
    }

    /// Adds the valid value at `at`, and returns the position after it.
    int add(byte[] in, int at, int end) {
        boolean isNested = in[at] == '{' || in[at] == '[';
        isAny |= isNested && depth >= DataType.MAX_DEPTH && !(isObject || isArray || isMap);
        if (isNested && kinds != null) kinds.addNested(in[at] == '{');
        if (isNested && !isAny) return in[at] == '{' ? addObject(in, at, end) : addArray(in, at, end);
        int after = JsonScanner.value(in, at, end);
        if (isAny || in[at] == 'n') return after;
        scalars.add(in, at, after, context.time);
        if (kinds != null) kinds.addScalar(in, at, after, context.time);
        return after;
    }

    private int addArray(byte[] in, int start, int end) {
        isArray = true;
        ObservedValues all = elements();
        int at = JsonScanner.space(in, start + 1, end);
        while (in[at] != ']') at = afterItem(in, all.add(in, at, end), end);
        return at + 1;
    }

    private int addObject(byte[] in, int start, int end) {
        isObject |= !isMap;
        ObservedValues previous = null;
        int at = JsonScanner.space(in, start + 1, end);
        while (in[at] != '}') {
            // Records usually repeat the names of the one before, so a comparison replaces the lookup.
            ObservedValues member = previous == null ? first : previous.next;
            int nameEnd = member == null ? end : Math.min(end, at + member.quotedName.length);
            if (member == null || !Arrays.equals(in, at, nameEnd, member.quotedName, 0, member.quotedName.length)) {
                nameEnd = JsonScanner.value(in, at, end);
                member = isMap ? null : admit(new String(JsonStrings.unquote(in, at, nameEnd), StandardCharsets.UTF_8));
                if (previous == null) first = member;
                else previous.next = member;
            }
            at = JsonScanner.afterSeparator(in, nameEnd, end);
            if (member != null) member.isLate &= context.isLate;
            ObservedValues place = isMap ? elements() : member;
            at = afterItem(in, place == null ? JsonScanner.value(in, at, end) : place.add(in, at, end), end);
            previous = member;
        }
        return at + 1;
    }

    private static int afterItem(byte[] in, int itemEnd, int end) {
        int at = JsonScanner.space(in, itemEnd, end);
        return in[at] == ',' ? JsonScanner.space(in, at + 1, end) : at;
    }

    private @Nullable ObservedValues admit(String name) {
        ObservedValues known = members.get(name);
        if (known != null) return known;
        boolean hasRoom = undeclaredCount < (depth == 0 ? MAX_TOP_FIELDS : MAX_STRUCT_FIELDS)
                && name.length() <= MAX_NAME_CHARS
                && context.places < Context.MAX_PLACES;
        if (hasRoom || (depth == 0 && context.isRequired.test(name))) {
            undeclaredCount++;
            return member(name);
        }
        lacksFields = true;
        isAny |= depth > 0;
        return null;
    }

    private ObservedValues member(String name) {
        if (members.isEmpty()) members = new LinkedHashMap<>();
        return members.computeIfAbsent(name, _ -> new ObservedValues(context, depth + 1, name));
    }

    private ObservedValues elements() {
        if (elements == null) elements = new ObservedValues(context, depth + 1, "");
        return elements;
    }

    /// Leaves `other` unchanged.
    void addAll(ObservedValues other) {
        scalars.addAll(other.scalars);
        if (kinds != null && other.kinds != null) kinds.addAll(other.kinds);
        isObject |= other.isObject;
        isArray |= other.isArray;
        isMap |= other.isMap;
        isAny |= other.isAny;
        isLate &= other.isLate;
        isDeclared |= other.isDeclared;
        lacksFields |= other.lacksFields;
        if (isAny && depth > 0) return;
        if (other.elements != null) elements().addAll(other.elements);
        for (var entry : other.sortedMembers()) {
            ObservedValues member = entry.getValue().isDeclared ? member(entry.getKey()) : admit(entry.getKey());
            if (member != null) member.addAll(entry.getValue());
        }
    }

    private List<Map.Entry<String, ObservedValues>> sortedMembers() {
        return members.entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getValue().isLate ? " " + entry.getKey() : ""))
                .toList();
    }

    boolean isObject() {
        return isObject;
    }

    /// Whether objects at the top have fields that are not among the [#fields].
    boolean lacksFields() {
        return lacksFields;
    }

    List<Member> fields() {
        return sortedMembers().stream()
                .map(entry -> new Member(entry.getKey(), entry.getValue().type()))
                .toList();
    }

    boolean isDeclared(String field) {
        ObservedValues member = members.get(field);
        return member != null && member.isDeclared;
    }

    /// Keeps the structs and lists of `type` as such, so that strays hide none of their new fields.
    void expect(DataType type) {
        if (kinds == null) return;
        if (type instanceof Struct struct && isObject) {
            kinds.expect(ValueKinds.Kind.OBJECT);
            for (Member field : struct.members()) {
                ObservedValues member = members.get(field.name());
                if (member != null) member.expect(field.type());
            }
        } else if (type instanceof ListOf list && isArray) {
            kinds.expect(ValueKinds.Kind.ARRAY);
            elements().expect(list.element());
        }
    }

    DataType type() {
        if (kinds == null || isAny) return commonType();
        ValueKinds observed = kinds;
        return observed.usual()
                .map(kind -> switch (kind) {
                    case OBJECT -> structType();
                    case ARRAY -> new ListOf(elements().type());
                    case BOOLEAN, NUMBER, TIME, NANO_TIME, TEXT ->
                        observed.scalarsOf(kind).type(context.spareScale);
                })
                .orElseGet(this::commonType);
    }

    private DataType commonType() {
        int shapes = (isObject ? 1 : 0) + (isArray ? 1 : 0) + (isMap ? 1 : 0) + (scalars.isEmpty() ? 0 : 1);
        if (isAny || shapes > 1) return Scalar.ANY;
        if (elements != null) return isMap ? new MapOf(elements.type()) : new ListOf(elements.type());
        return isObject ? structType() : scalars.type(context.spareScale);
    }

    private DataType structType() {
        // A struct would have to rename fields, and DuckDB needs memory for each one.
        if (!SqlTypes.areUsable(members.keySet())) return Scalar.ANY;
        Struct struct = new Struct(fields());
        return depth == 1 && fieldCount(struct) > DataType.MAX_FIELDS ? Scalar.ANY : struct;
    }

    private static int fieldCount(DataType type) {
        return switch (type) {
            case ListOf list -> fieldCount(list.element());
            case MapOf map -> fieldCount(map.value());
            case Struct struct ->
                struct.members().stream()
                        .mapToInt(member -> 1 + fieldCount(member.type()))
                        .sum();
            default -> 0;
        };
    }
}
