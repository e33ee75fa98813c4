package io.chronik.links.survey;

import io.chronik.admin.carrier.RegistryCodec;
import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.api.client.Impersonation;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.controller.links.Names;
import io.chronik.protocol.Failure;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Compares this cluster's schema registry with that of a link's source. Blocks.
record SchemaComparison(ClusterContext cluster, SourceConnection source) {
    private static final String EXTERNAL_TOPIC = "_schemas";
    private static final String ADVICE = " Run chronik schema import URL-OF-THE-SOURCE-REGISTRY.";

    /// What the source has and this cluster may lack.
    ///
    /// @throws SourceProblem if the source cannot be read
    /// @throws Failure if a registry rejects a request
    List<String> missing() {
        Set<String> topics = new SourceTopics(source).names();
        List<String> missing = new ArrayList<>();
        if (topics.contains(EXTERNAL_TOPIC)
                && cluster.metadata().image().topic(EXTERNAL_TOPIC).isEmpty())
            missing.add("The source has an external registry's topic, " + EXTERNAL_TOPIC + ", which cannot be compared."
                    + ADVICE);
        if (source.ask(RegistryCodec.EXTENSION, RegistryRequest.of("GET", "contexts"))
                .isEmpty()) return missing;
        List<SchemaVersion> there = new RegistryClient(request -> source.ask(RegistryCodec.EXTENSION, request)
                        .orElseThrow(() -> new Failure("the source's registry has been switched off")))
                .allVersions();
        // The registry lists only the subjects that its user may read.
        if (there.isEmpty() && topics.contains(InternalTopics.SCHEMAS))
            missing.add(
                    "Not compared: the link's user sees no subject at the source. Give it Read on subject:* there.");
        if (there.isEmpty()) return missing;
        Set<List<Object>> here = ownVersions();
        List<String> labels = there.stream()
                .filter(version -> !here.contains(identityOf(version)))
                .map(SchemaVersion::label)
                .toList();
        if (!labels.isEmpty()) missing.add("Missing here, or with another id: " + Names.some(labels) + "." + ADVICE);
        return missing;
    }

    private Set<List<Object>> ownVersions() {
        if (cluster.metadata().image().topic(InternalTopics.SCHEMAS).isEmpty()) return Set.of();
        try (var connection = new RegistryConnection(cluster.client().clientProperties(Impersonation.OF_NODE))) {
            return new RegistryClient(connection::send)
                    .allVersions().stream().map(SchemaComparison::identityOf).collect(Collectors.toSet());
        }
    }

    /// Records are read alike whatever its version number is, and whether or not it is soft-deleted.
    private static List<Object> identityOf(SchemaVersion version) {
        return List.of(version.subject(), version.id(), version.definition().text());
    }
}
