package io.chronik.admin.cluster;

import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.common.Node;

/// The cluster's metadata version, and the versions that each node supports. Nodes of all releases report both in
/// ApiVersions.
///
/// @param finalized the cluster's metadata version, or 0 if no node has reported one
/// @param supported by node id, for the Chronik nodes that have responded
public record UpgradeProgress(int finalized, SortedMap<Integer, Range> supported) {
    public static final String FEATURE = "chronik.metadata.version";
    private static final int TIMEOUT_MS = 2_000;

    public record Range(int oldest, int newest) {}

    public static UpgradeProgress of(Admin admin, ClusterNodes members) {
        return of(admin, members, TIMEOUT_MS);
    }

    public static UpgradeProgress of(Admin admin, ClusterNodes members, int timeoutMs) {
        Map<Integer, Future<FeatureMetadata>> requests = new TreeMap<>();
        for (Node node : members.active()) {
            var options = new DescribeFeaturesOptions().nodeId(node.id()).timeoutMs(timeoutMs);
            requests.put(node.id(), admin.describeFeatures(options).featureMetadata());
        }
        int finalized = 0;
        SortedMap<Integer, Range> supported = new TreeMap<>();
        for (var request : requests.entrySet()) {
            FeatureMetadata features = responseTo(request.getValue()).orElse(null);
            if (features == null) continue;
            SupportedVersionRange range = features.supportedFeatures().get(FEATURE);
            FinalizedVersionRange level = features.finalizedFeatures().get(FEATURE);
            if (range == null || level == null) continue;
            supported.put(request.getKey(), new Range(range.minVersion(), range.maxVersion()));
            finalized = Math.max(finalized, level.maxVersionLevel()); // A node may not have applied the newest yet.
        }
        return new UpgradeProgress(finalized, Collections.unmodifiableSortedMap(supported));
    }

    private static Optional<FeatureMetadata> responseTo(Future<FeatureMetadata> request) {
        try {
            return Optional.of(AdminResults.await(request));
        } catch (Failure unavailable) {
            return Optional.empty();
        }
    }

    /// The newest version that any node supports.
    public int newest() {
        return supported.values().stream().mapToInt(Range::newest).max().orElse(finalized);
    }

    /// The nodes whose release lacks `version`.
    public List<Integer> behind(int version) {
        return supported.entrySet().stream()
                .filter(node -> node.getValue().newest() < version)
                .map(Map.Entry::getKey)
                .toList();
    }

    /// What is left to do, if a node supports a newer version than the cluster's.
    public Optional<String> unfinished() {
        if (newest() <= finalized) return Optional.empty();
        List<Integer> behind = behind(newest());
        return Optional.of(
                behind.isEmpty()
                        ? "An upgrade is not finalized: the cluster is at metadata version " + finalized + " of "
                                + newest() + ", and can still roll back. See `chronik cluster upgrade status`."
                        : "An upgrade is in progress: an older release still runs on " + nodes(behind)
                                + ". See `chronik cluster upgrade status`.");
    }

    /// `node 1`, or `nodes 1, 2`.
    public static String nodes(Collection<Integer> ids) {
        return ids.stream()
                .map(String::valueOf)
                .collect(Collectors.joining(", ", ids.size() == 1 ? "node " : "nodes ", ""));
    }
}
