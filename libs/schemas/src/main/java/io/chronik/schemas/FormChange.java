package io.chronik.schemas;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How the typed form of one schema's payloads changes when the schema's later versions do. It lets a program that has
/// kept only the typed form follow them. Safe to share between threads.
public interface FormChange {
    /// Stands in a path for the elements of a list or the values of a map.
    String ELEMENTS = "[]";

    /// What changes besides [#renames]. Each includes those before it.
    enum Extent {
        /// Nothing, or only fields that are null.
        NONE,
        /// Defaults for fields that were null, or the names of enum numbers that had none.
        DEFAULTS,
        /// The notation or the shape of values, or names within a part whose type is any JSON.
        VALUES
    }

    /// The new name of each renamed field, by its path of former names.
    Map<List<String>, String> renames();

    Extent extent();

    /// The JSON of each top-level field that the payloads lack and that is not null, by its new name. Empty if
    /// [#apply] can also change a value or add a nested default. It can still name an enum's number.
    default Optional<Map<String, String>> topLevelDefaults() {
        return Optional.empty();
    }

    /// Turns the former typed form into the new one. Fields that the payloads lack get their new defaults, whatever
    /// `json` has for them. It also takes the form as columns of wider types give it back: in another order,
    /// without nulls, with other notations of numbers and times, or with numbers and booleans as strings. Whatever
    /// it does not understand stays as it is.
    String apply(String json);
}
