package io.chronik.schemas.avro;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// A place in a schema, such as `Order.lines[].price`. `[]` stands for an array's items and `{}` for a map's values.
/// Paths share their beginnings, and become text only when they are reported.
final class FieldPath {
    /// A long path is reported by its two ends.
    private static final int MAX_END_CHARS = 120;

    private final @Nullable FieldPath parent;
    private final String separator;
    private final String step;

    private FieldPath(@Nullable FieldPath parent, String separator, String step) {
        this.parent = parent;
        this.separator = separator;
        this.step = step;
    }

    /// @param name the name of the top-level type; null if it has none
    static FieldPath root(@Nullable String name) {
        return new FieldPath(null, "", name == null ? "(top level)" : name);
    }

    FieldPath field(String name) {
        return new FieldPath(this, ".", name);
    }

    FieldPath items() {
        return new FieldPath(this, "", "[]");
    }

    FieldPath values() {
        return new FieldPath(this, "", "{}");
    }

    /// The path of a named type that is found here. Types in a top-level union start a path of their own.
    FieldPath named(String name) {
        return parent == null ? root(name) : this;
    }

    @Override
    public String toString() {
        Deque<String> steps = new ArrayDeque<>();
        for (FieldPath path = this; path != null; path = path.parent) {
            steps.addFirst(path.separator + path.step);
        }
        String text = String.join("", steps);
        return text.length() <= 2 * MAX_END_CHARS
                ? text
                : text.substring(0, MAX_END_CHARS) + " ... " + text.substring(text.length() - MAX_END_CHARS);
    }
}
