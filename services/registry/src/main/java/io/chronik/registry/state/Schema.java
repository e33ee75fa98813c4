package io.chronik.registry.state;

import java.util.UUID;

/// A registered schema. It exists as long as a version uses it, even a soft-deleted one.
///
/// @param fingerprint the GUID of the content with its canonical text, by which an equal schema is found. It differs
///     from `guid` only for an imported schema, which keeps the text and the GUID of its source.
public record Schema(String context, int id, UUID guid, UUID fingerprint, SchemaContent content) {
    public ContextualId key() {
        return new ContextualId(context, id);
    }
}
