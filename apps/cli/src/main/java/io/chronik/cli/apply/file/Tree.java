package io.chronik.cli.apply.file;

import io.chronik.protocol.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A value in YAML or JSON. A scalar stays the text that was written, so `no` and `007` are valid names. The place of
/// a field's value is that of its name.
sealed interface Tree {
    Place place();

    record Null(Place place) implements Tree {}

    record Scalar(Place place, String text, boolean isQuoted) implements Tree {}

    record Sequence(Place place, List<Tree> items) implements Tree {}

    record Mapping(Place place, Map<String, Tree> fields) implements Tree {
        Mapping(Place place) {
            this(place, new LinkedHashMap<>());
        }

        void add(String name, Tree value) {
            Tree first = fields.putIfAbsent(name, value);
            if (first != null)
                throw value.place()
                        .failure(name + " is given twice, first in line "
                                + first.place().line());
        }
    }

    static void checkDepth(Place place, int depth) {
        if (depth > 200) throw place.failure("the values are nested more than 200 levels deep");
    }

    default String text(String what) {
        if (this instanceof Scalar scalar) return scalar.text;
        throw place().failure(what + (this instanceof Null ? " has no value" : " must be a single value"));
    }

    /// A single value is a list of one.
    default List<Tree> items() {
        return List.of(this);
    }

    /// A scalar's text, or the JSON of a structure.
    default Optional<String> textOrJson() {
        return this instanceof Scalar scalar
                ? Optional.of(scalar.text)
                : Optional.ofNullable(forJson()).map(Json::line);
    }

    private @Nullable Object forJson() {
        return switch (this) {
            case Null _ -> null;
            case Scalar scalar ->
                !scalar.isQuoted && scalar.text.matches("true|false|-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?")
                        ? new Json.Raw(scalar.text)
                        : scalar.text;
            case Sequence sequence -> sequence.items.stream().map(Tree::forJson).toList();
            case Mapping mapping -> {
                Map<String, @Nullable Object> fields = new LinkedHashMap<>();
                mapping.fields.forEach((name, value) -> fields.put(name, value.forJson()));
                yield fields;
            }
        };
    }
}
