package io.chronik.registry.state;

import io.chronik.schemas.SchemaReference;
import java.util.ArrayList;
import java.util.List;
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
        TreePMap<ContextualId, Schema> schemas,
        TreePMap<String, Integer> lastIds,
        TreePSet<IndexLink<UUID, ContextualId>> byHash,
        TreePSet<IndexLink<ContextualId, SubjectVersion>> users,
        TreePSet<IndexLink<SubjectVersion, ContextualId>> referrers,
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

    static List<IndexLink<UUID, ContextualId>> hashLinks(ContextualId id, Schema schema) {
        IndexLink<UUID, ContextualId> byGuid = new IndexLink<>(schema.guid(), id);
        return schema.fingerprint().equals(schema.guid())
                ? List.of(byGuid)
                : List.of(byGuid, new IndexLink<>(schema.fingerprint(), id));
    }

    static List<IndexLink<SubjectVersion, ContextualId>> referrerLinks(ContextualId id, Schema schema) {
        List<IndexLink<SubjectVersion, ContextualId>> links = new ArrayList<>();
        for (SchemaReference reference : schema.content().references()) {
            links.add(new IndexLink<>(SubjectVersion.of(reference, id.context()), id));
        }
        return links;
    }

    static IndexLink<ContextualId, SubjectVersion> userLink(SubjectName name, Version version) {
        return new IndexLink<>(
                new ContextualId(name.context(), version.id()), new SubjectVersion(name, version.number()));
    }
}
