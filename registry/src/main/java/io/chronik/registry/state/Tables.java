package io.chronik.registry.state;

import java.util.UUID;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/// The persistent collections behind a [RegistryState]. The first three hold the records' values; the rest is derived.
///
/// @param byHash each schema under its GUID and under its fingerprint
/// @param users the versions that have a schema
/// @param referrers the schemas that refer to a version
record Tables(
        TreePMap<SubjectName, Subject> subjects,
        TreePMap<SchemaId, Schema> schemas,
        TreePMap<String, Integer> lastIds,
        TreePSet<Link<UUID, SchemaId>> byHash,
        TreePSet<Link<SchemaId, SubjectVersion>> users,
        TreePSet<Link<SubjectVersion, SchemaId>> referrers,
        int liveSubjectCount,
        long estimatedBytes) {

    static final Tables EMPTY = new Tables(
            TreePMap.empty(),
            TreePMap.empty(),
            TreePMap.empty(),
            TreePSet.empty(),
            TreePSet.empty(),
            TreePSet.empty(),
            0,
            0);
}
