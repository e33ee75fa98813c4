package io.chronik.iceberg.columns;

import io.chronik.schemas.FormChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Gives fields the names of later schema versions. They keep their ids. Not thread-safe.
public final class Renaming {
    private final Map<List<String>, String> names;
    private boolean movesValues;

    /// @param names as in [FormChange#renames]
    public Renaming(Map<List<String>, String> names) {
        this.names = names;
    }

    public Columns apply(Columns columns) {
        return columns.evolved(renamed(columns.stored(), List.of(), true));
    }

    /// Whether a rename needs new files: its name is taken, or it is within JSON text.
    public boolean movesValues() {
        return movesValues;
    }

    private List<Field> renamed(List<Field> fields, List<String> parent, boolean isTop) {
        List<Field> renamed = new ArrayList<>();
        List<Field> kept = new ArrayList<>();
        for (Field field : fields) {
            List<String> path = new ArrayList<>(parent);
            if (field.member().isPresent() || !isTop) path.add(field.member().orElse(FormChange.ELEMENTS));
            if (!field.type().equals(Field.STRUCT) && !field.type().equals(Field.LIST) && !field.isUnknown())
                movesValues |= names.keySet().stream().anyMatch(other -> isHiddenIn(field, path, other));
            Field next = field.with(renamed(field.children(), path, false));
            String name = names.get(path);
            kept.add(next);
            renamed.add(name == null ? next : named(next, name));
        }
        if (renamed.stream().map(Field::member).distinct().count() == fields.size()) return renamed;
        movesValues = true;
        return kept;
    }

    private static boolean isHiddenIn(Field field, List<String> path, List<String> renamed) {
        return renamed.size() > path.size()
                && renamed.subList(0, path.size()).equals(path)
                && (field.children().isEmpty() || !renamed.get(path.size()).equals(FormChange.ELEMENTS));
    }

    static Field named(Field field, String name) {
        return unlabelled(new Field(field.id(), Optional.of(name), "", field.type(), field.children()));
    }

    /// The names within it can clash with others now.
    private static Field unlabelled(Field field) {
        return (field.member().isPresent() ? field.labelled("") : field)
                .with(field.children().stream().map(Renaming::unlabelled).toList());
    }
}
