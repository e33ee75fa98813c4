package io.chronik.links.survey;

import io.chronik.admin.carrier.RegistryCodec;
import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.api.client.Impersonation;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.controller.links.NameList;
import io.chronik.protocol.Failure;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Compares this cluster's schema registry with that of a link's source. Blocks.
record RegistryComparison(ClusterContext cluster, SourceConnection source) {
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
        var registry = new RegistryClient(request -> source.ask(RegistryCodec.EXTENSION, request)
                .orElseThrow(() -> new Failure("the source's registry has been switched off")));
        List<SchemaVersion> there = registry.allVersions();
        // The registry lists only the subjects that its user may read.
        if (there.isEmpty() && topics.contains(InternalTopics.SCHEMAS))
            missing.add(
                    "Not compared: the link's user sees no subject at the source. Give it Read on subject:* there.");
        if (there.isEmpty()) return missing;
        try (var connection = new RegistryConnection(cluster.client().clientProperties(Impersonation.OF_NODE))) {
            boolean isUsed =
                    cluster.metadata().image().topic(InternalTopics.SCHEMAS).isPresent();
            RegistryClient own = new RegistryClient(connection::send);
            Set<List<Object>> here = (isUsed ? own.allVersions() : List.<SchemaVersion>of())
                    .stream().map(RegistryComparison::identityOf).collect(Collectors.toSet());
            List<String> labels = there.stream()
                    .filter(version -> !here.contains(identityOf(version)))
                    .map(SchemaVersion::label)
                    .toList();
            // An import brings the settings too.
            if (!labels.isEmpty())
                missing.add("Missing here, or with another id: " + NameList.some(labels) + "." + ADVICE);
            else otherSettings(registry, own, there).ifPresent(missing::add);
        }
        return missing;
    }

    /// Compares the settings but not the modes, in which a standby is meant to differ.
    private static Optional<String> otherSettings(
            RegistryClient there, RegistryClient here, List<SchemaVersion> versions) {
        SortedSet<String> scopes = new TreeSet<>(there.contexts());
        scopes.add("");
        versions.forEach(version -> scopes.add(version.subject()));
        List<String> differing = scopes.stream()
                .filter(scope -> !there.config(scope, false).equals(here.config(scope, false)))
                .map(scope -> scope.isEmpty() ? "the whole registry" : scope)
                .toList();
        return differing.isEmpty()
                ? Optional.empty()
                : Optional.of("Settings such as the compatibility level differ for " + NameList.some(differing)
                        + ". Set them with chronik schema config.");
    }

    /// Records are read alike whatever its version number is, and whether or not it is soft-deleted.
    private static List<Object> identityOf(SchemaVersion version) {
        return List.of(version.subject(), version.id(), version.definition().text());
    }
}
