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

    static List<Link<UUID, SchemaId>> hashLinks(SchemaId id, Schema schema) {
        Link<UUID, SchemaId> byGuid = new Link<>(schema.guid(), id);
        return schema.fingerprint().equals(schema.guid())
                ? List.of(byGuid)
                : List.of(byGuid, new Link<>(schema.fingerprint(), id));
    }

    static List<Link<SubjectVersion, SchemaId>> referrerLinks(SchemaId id, Schema schema) {
        List<Link<SubjectVersion, SchemaId>> links = new ArrayList<>();
        for (SchemaReference reference : schema.content().references()) {
            links.add(new Link<>(SubjectVersion.of(reference, id.context()), id));
        }
        return links;
    }

    static Link<SchemaId, SubjectVersion> userLink(SubjectName name, Version version) {
        return new Link<>(new SchemaId(name.context(), version.id()), new SubjectVersion(name, version.number()));
    }
}
