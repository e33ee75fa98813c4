package io.chronik.iceberg.columns;

import java.util.ArrayList;
import java.util.List;

/// Assigns Iceberg's field ids. Not thread-safe.
final class FieldIds {
    private int last;

    FieldIds(int last) {
        this.last = last;
    }

    int last() {
        return last;
    }

    List<Field> adopt(List<Field> old, List<Field> next) {
        List<Field> adopted = new ArrayList<>();
        for (int i = 0; i < next.size(); i++)
            adopted.add(i < old.size() ? adopt(old.get(i), next.get(i)) : fresh(next.get(i)));
        return List.copyOf(adopted);
    }

    private Field adopt(Field old, Field next) {
        if (old.type().equals(next.type())) return next.withId(old.id()).with(adopt(old.children(), next.children()));
        // A map needs two adjacent ids.
        if (next.type().equals(Field.MAP)) return fresh(next);
        return next.withId(old.id()).with(adopt(List.of(), next.children()));
    }

    List<Field> renew(List<Field> old, List<Field> next) {
        List<Field> renewed = new ArrayList<>(next);
        for (int i = 0; i < old.size(); i++) renewed.set(i, renew(old.get(i), next.get(i)));
        return List.copyOf(renewed);
    }

    private Field renew(Field old, Field next) {
        if (old.id() != next.id() || TypeChanges.isReadable(old, next)) return next;
        return TypeChanges.haveSameShape(old, next) ? next.with(renew(old.children(), next.children())) : fresh(next);
    }

    private Field fresh(Field field) {
        int id = ++last;
        if (field.type().equals(Field.MAP)) last++;
        return field.withId(id).with(adopt(List.of(), field.children()));
    }
}
