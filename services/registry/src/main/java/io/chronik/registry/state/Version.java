package io.chronik.registry.state;

import java.util.UUID;

/// A version of a subject.
///
/// @param guid the schema's, repeated here so that a record's header is checked against the subject alone
/// @param deleted soft-deleted: hidden from the subject, while its schema stays readable by id
public record Version(int number, int id, UUID guid, long timestampMs, boolean deleted) {
    public Version withDeleted(boolean isDeleted) {
        return new Version(number, id, guid, timestampMs, isDeleted);
    }
}
