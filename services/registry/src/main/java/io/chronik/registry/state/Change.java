package io.chronik.registry.state;

import org.jspecify.annotations.Nullable;

/// The meaning of one record: the new value of one key. Null, or an empty config, removes the key.
public sealed interface Change {
    record SetSchema(ContextualId id, @Nullable Schema schema) implements Change {}

    record SetVersion(
            SubjectName subject, int number, @Nullable Version version) implements Change {}

    record SetConfig(SubjectName subject, Config config) implements Change {}

    record SetMode(SubjectName subject, @Nullable Mode mode) implements Change {}

    /// The highest id that a context has ever had. It is never removed, so deleted ids are not given again.
    record SetLastId(String context, int id) implements Change {}
}
