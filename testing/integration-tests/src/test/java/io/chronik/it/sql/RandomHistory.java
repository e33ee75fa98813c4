package io.chronik.it.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Random versions of a schema with two event types, each compatible with those before it.
final class RandomHistory {
    static final List<String> EVENTS = List.of("Paid", "Shipped");
    static final List<String> SYMBOLS = List.of("FIRST", "SECOND", "THIRD");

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
    private int nextNumber = 1;

    RandomHistory(Random random, int count) {
        this.random = random;
        versions.add(EVENTS.stream()
                .map(_ -> Stream.generate(this::newField).limit(4).toList())
                .toList());
        while (versions.size() < count)
            versions.add(versions.getLast().stream().map(this::evolve).toList());
    }

    private Field newField() {
        int number = nextNumber++;
        return new Field(number, List.of("f" + number), Kind.values()[random.nextInt(Kind.values().length)]);
    }

    private List<Field> evolve(List<Field> fields) {
        List<Field> next = new ArrayList<>();
        for (Field field : fields) {
            List<String> renamed = Stream.concat(field.names.stream(), Stream.of(field.name() + "Now"))
                    .toList();
            switch (random.nextInt(7)) {
                case 0 -> {}
                case 1, 2 -> next.add(new Field(field.number, renamed, field.kind));
                case 3 ->
                    next.add(new Field(field.number, field.names, field.kind == Kind.INT ? Kind.LONG : field.kind));
                default -> next.add(field);
            }
        }
        next.add(random.nextInt(next.size() + 1), newField());
        return next;
    }

    /// Often the value that Protobuf leaves out. That of a nested record is its long.
    @Nullable
    Object value(Kind kind) {
        boolean isZero = random.nextInt(3) == 0;
        long number = isZero ? 0 : random.nextLong() >> random.nextInt(64);
        return switch (kind) {
            case INT -> (int) number;
            case LONG, NESTED -> number;
            case DOUBLE -> isZero ? 0 : random.nextInt(100_000) / 100.0;
            case BOOLEAN -> !isZero;
            case STRING -> isZero ? "" : "é" + random.nextInt(5);
            case ENUM -> SYMBOLS.get(random.nextInt(SYMBOLS.size()));
            case OPTIONAL_LONG -> random.nextBoolean() ? null : number;
            case LONGS -> isZero ? List.of() : List.of(number, 1L);
        };
    }
}
