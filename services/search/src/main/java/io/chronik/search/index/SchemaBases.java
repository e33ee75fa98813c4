package io.chronik.search.index;

import io.chronik.admin.schema.LaterVersions;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.protocol.Failure;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.KafkaException;

/// The latest versions of the subjects by which an index has read its records. A later version can rename their fields
/// or give them defaults. Not thread-safe.
final class SchemaBases {
    private final Set<LaterVersions.Basis> bases = new LinkedHashSet<>();
    private boolean isOutdated;

    SchemaBases(List<LaterVersions.Basis> known) {
        bases.addAll(known);
    }

    List<LaterVersions.Basis> all() {
        return List.copyOf(bases);
    }

    boolean isOutdated() {
        return isOutdated;
    }

    /// Call it before a record on this basis is indexed.
    ///
    /// @throws Failure if the decoder has not noticed a new version yet, or the registry does not respond
    void add(LaterVersions.Basis basis, RecordDecoder decoder) {
        if (bases.contains(basis)) return;
        try {
            if (!decoder.isCurrent(basis))
                throw new Failure("Waiting for the new version of the subject " + basis.subject() + " to take effect.");
        } catch (KafkaException e) {
            throw new Failure("Cannot look up the subject " + basis.subject() + ": " + e.getMessage(), e);
        }
        isOutdated |= bases.stream().anyMatch(known -> known.subject().equals(basis.subject()));
        bases.add(basis);
    }

    /// Asks the registry. While it does not respond, records are read by the known versions everywhere.
    void check(RecordDecoder decoder) {
        try {
            isOutdated = isOutdated || !bases.stream().allMatch(decoder::isCurrent);
        } catch (Failure | KafkaException _) {
            // The next check may succeed.
        }
    }
}
