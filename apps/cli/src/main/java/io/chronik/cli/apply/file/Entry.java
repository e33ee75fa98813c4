package io.chronik.cli.apply.file;

import io.chronik.protocol.DidYouMean;
import io.chronik.protocol.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/// The fields of a mapping. An invalid one causes a [Failure] with its line.
record Entry(Place place, Map<String, Tree> fields) {
    static Entry of(Tree tree, String what) {
        if (tree instanceof Tree.Mapping mapping) return new Entry(mapping.place(), mapping.fields());
        throw tree.place().failure(what + " must consist of fields, each written as `name: value`");
    }

    void allowOnly(List<String> names) {
        fields.forEach((name, value) -> {
            if (names.contains(name)) return;
            String near = DidYouMean.among(names, name);
            throw value.place()
                    .failure("unknown field " + name
                            + (near.isEmpty() ? "; choose from " + String.join(", ", names) : near));
        });
    }

    boolean has(String name) {
        return fields.containsKey(name);
    }

    <T> Optional<T> find(String name, Function<String, T> parser) {
        return Optional.ofNullable(fields.get(name)).map(value -> parse(name, value, parser));
    }

    <T> T get(String name, Function<String, T> parser) {
        return find(name, parser).orElseThrow(() -> place.failure(name + " is missing"));
    }

    String text(String name) {
        return get(name, text -> text);
    }

    Optional<Integer> count(String name, int most) {
        return find(
                name,
                text -> single(name, text).number(name, 1, most).orElseThrow().intValue());
    }

    /// The first choice is the default.
    String oneOf(String name, String... choices) {
        return find(name, text -> single(name, text.toLowerCase(Locale.ROOT)).oneOf(name, choices))
                .orElse(choices[0]);
    }

    boolean isTrue(String name) {
        return oneOf(name, "false", "true").equals("true");
    }

    /// Empty if the field is absent.
    List<Tree> items(String name) {
        Tree value = fields.get(name);
        if (value instanceof Tree.Null) throw value.place().failure(name + " has no value; write [] for none");
        return value == null ? List.of() : value.items();
    }

    <T> List<T> list(String name, Function<String, T> parser) {
        if (fields.get(name) instanceof Tree.Scalar one && one.text().contains(","))
            throw one.place()
                    .failure(name + " has a comma; write a list as [a, b], and one name with a comma as [\"a,b\"]");
        Set<T> values = new LinkedHashSet<>();
        for (Tree item : items(name))
            if (!values.add(parse(name, item, parser))) throw item.place().failure(item.text(name) + " is given twice");
        return List.copyOf(values);
    }

    /// The named entry, which has no fields if it is absent or null.
    Entry entry(String name) {
        Tree value = fields.get(name);
        return value == null || value instanceof Tree.Null ? new Entry(place, Map.of()) : of(value, name);
    }

    /// The fields as settings, of which a null is to be reset. A list's items are joined by commas.
    Map<String, Optional<String>> settings() {
        Map<String, Optional<String>> settings = new TreeMap<>();
        fields.forEach((name, value) -> settings.put(
                name,
                switch (value) {
                    case Tree.Null _ -> Optional.empty();
                    case Tree.Sequence _ -> Optional.of(String.join(",", list(name, text -> text)));
                    case Tree.Scalar _, Tree.Mapping _ -> Optional.of(value.text(name));
                }));
        return settings;
    }

    /// This entry's place, with those of the settings in the field `name`.
    Place placeWith(String name) {
        Map<String, Place> places = new HashMap<>();
        entry(name).fields.forEach((setting, value) -> places.put(setting, value.place()));
        return new Place(place.file(), place.line(), places);
    }

    Map<String, Optional<String>> jsonFields() {
        Map<String, Optional<String>> json = new TreeMap<>();
        fields.forEach((name, value) -> json.put(name, value.textOrJson()));
        return json;
    }

    private static <T> T parse(String name, Tree value, Function<String, T> parser) {
        String text = value.text(name);
        if (text.isEmpty()) throw value.place().failure(name + " is empty");
        return value.place().at(() -> parser.apply(text));
    }

    private static JsonObject single(String name, String text) {
        return new JsonObject(Map.of(name, Optional.of(text)));
    }
}
