package io.chronik.it.sql;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Random versions of a schema with two event types, each compatible with those before it.
final class RandomHistory {
    static final List<String> EVENTS = List.of("Paid", "Shipped");
    static final List<String> SYMBOLS = List.of("FIRST", "SECOND", "THIRD");

    private static final String RENAMED = "Now";

    enum Kind {
        INT,
        LONG,
        DOUBLE,
        BOOLEAN,
        STRING,
        ENUM,
        OPTIONAL_LONG,
        LONGS,
        /// A record with one long, whose name is the field's own name in that version.
        NESTED
    }

    private enum Change {
        RENAME,
        NESTED_RENAME,
        REMOVAL,
        NEW_DEFAULT,
        INT_TO_LONG,
        INT_TO_DOUBLE,
        LONG_TO_DOUBLE
    }

    /// @param number stays the same in all versions
    /// @param names its own last, after those of earlier versions
    record Field(int number, List<String> names, Kind kind) {
        String name() {
            return names.getLast();
        }
    }

    /// For each version, the fields of each event type.
    final List<List<List<Field>>> versions = new ArrayList<>();

    private final Random random;
    private final boolean widensToDoubles;
    private final Set<Change> missing = EnumSet.allOf(Change.class);
    private int nextNumber = 1;

    /// A history with every [Change] that the format allows.
    static RandomHistory of(Random random, int count, boolean widensToDoubles) {
        while (true) {
            RandomHistory history = new RandomHistory(random, count, widensToDoubles);
            if (history.missing.isEmpty()) return history;
        }
    }

    private RandomHistory(Random random, int count, boolean widensToDoubles) {
        this.random = random;
        this.widensToDoubles = widensToDoubles;
        if (!widensToDoubles) missing.removeAll(List.of(Change.INT_TO_DOUBLE, Change.LONG_TO_DOUBLE));
        versions.add(EVENTS.stream()
                .map(_ -> Stream.generate(this::newField).limit(4).toList())
                .toList());
        while (versions.size() < count)
            versions.add(versions.getLast().stream().map(this::evolve).toList());
    }

    /// Undoes the renames in the paths of `leaves`.
    static Map<String, String> byFirstNames(Map<String, String> leaves) {
        Map<String, String> first = new TreeMap<>();
        leaves.forEach((path, value) -> first.put(path.replace(RENAMED, ""), value));
        return first;
    }

    private Field newField() {
        int number = nextNumber++;
        return new Field(number, List.of("f" + number), Kind.values()[random.nextInt(Kind.values().length)]);
    }

    private List<Field> evolve(List<Field> fields) {
        List<Field> next = new ArrayList<>();
        for (Field field : fields) {
            List<String> renamed = Stream.concat(field.names.stream(), Stream.of(field.name() + RENAMED))
                    .toList();
            switch (random.nextInt(7)) {
                case 0 -> missing.remove(Change.REMOVAL);
                case 1, 2 -> {
                    next.add(new Field(field.number, renamed, field.kind));
                    missing.remove(field.kind == Kind.NESTED ? Change.NESTED_RENAME : Change.RENAME);
                }
                case 3, 4 -> next.add(new Field(field.number, field.names, widen(field.kind)));
                default -> next.add(field);
            }
        }
        Field added = newField();
        // Protobuf has no default for those.
        if (added.kind != Kind.OPTIONAL_LONG && added.kind != Kind.NESTED) missing.remove(Change.NEW_DEFAULT);
        next.add(random.nextInt(next.size() + 1), added);
        return next;
    }

    private Kind widen(Kind kind) {
        if (kind != Kind.INT && kind != Kind.LONG) return kind;
        boolean toDouble = widensToDoubles && random.nextBoolean();
        if (kind == Kind.INT) missing.remove(toDouble ? Change.INT_TO_DOUBLE : Change.INT_TO_LONG);
        else if (toDouble) missing.remove(Change.LONG_TO_DOUBLE);
        return toDouble ? Kind.DOUBLE : Kind.LONG;
    }

    /// The value of a nested record is its long.
    ///
    /// @param mayBeEmpty whether it is often null, or the value that Protobuf leaves out. Otherwise a long has
    ///     more digits than a double holds.
    @Nullable
    Object value(Kind kind, boolean mayBeEmpty) {
        boolean isZero = mayBeEmpty && random.nextInt(3) == 0;
        long number = isZero ? 0 : random.nextLong() >> (mayBeEmpty ? random.nextInt(64) : 0);
        return switch (kind) {
            case INT -> (int) number;
            case LONG, NESTED -> number;
            case DOUBLE -> isZero ? 0 : random.nextInt(100_000) / 100.0;
            case BOOLEAN -> !isZero;
            case STRING -> isZero ? "" : "é" + random.nextInt(5);
            case ENUM -> SYMBOLS.get(random.nextInt(SYMBOLS.size()));
            case OPTIONAL_LONG -> mayBeEmpty && random.nextBoolean() ? null : number;
            case LONGS -> isZero ? List.of() : List.of(number, 1L);
        };
    }
}
