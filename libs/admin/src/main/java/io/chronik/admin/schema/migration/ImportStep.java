package io.chronik.admin.schema.migration;

import io.chronik.admin.schema.SchemaVersion;
import java.util.Optional;

/// One step of an import.
public sealed interface ImportStep {
    /// A subject, a context, or the empty string for the whole registry.
    String subject();

    /// The version may be a soft-deleted one.
    record Add(SchemaVersion version) implements ImportStep {
        @Override
        public String subject() {
            return version.subject();
        }
    }

    record SoftDelete(SchemaVersion version) implements ImportStep {
        @Override
        public String subject() {
            return version.subject();
        }
    }

    /// Keeps a context from assigning the ids up to `maxId`. The empty `subject` is the default context.
    record ReserveIds(String subject, int maxId) implements ImportStep {}

    /// Replaces the config with the body of a `PUT`. An empty `json` removes the config.
    record SetConfig(String subject, Optional<String> json) implements ImportStep {}

    /// An empty `mode` removes the subject's own mode.
    record SetMode(String subject, Optional<String> mode) implements ImportStep {}
}
