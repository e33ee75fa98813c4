package io.chronik.cli.upgrade;

import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.UpgradeProgress;
import io.chronik.admin.cluster.UpgradeProgress.Range;
import io.chronik.commands.output.Fields;
import io.chronik.commands.output.Table;
import io.chronik.metadata.MetadataVersions;
import java.io.PrintWriter;
import java.lang.module.ModuleDescriptor;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;

/// How far a cluster is on its way to a release and its metadata version.
///
/// @param state `not-started`, `in-progress`, `ready-to-finalize` or `finalized`
/// @param restartOrder the running nodes that lack the target version or, if that is finalized, the newest release.
///     The controller is last, so that it moves only once.
/// @param unknown the nodes that are down or do not respond, so that their release is not known
/// @param enables what finalizing would enable, one line per version
record UpgradeStatus(
        String state,
        int metadataVersion,
        int targetVersion,
        boolean canRollBack,
        List<NodeRelease> nodes,
        List<Integer> restartOrder,
        List<Integer> unknown,
        List<String> enables) {
    static final int NAME_WIDTH = 18;

    /// `release` is null for a release that does not report it, and `metadataVersions` for an unknown node.
    record NodeRelease(
            int id,
            String state,
            @Nullable String release,
            @Nullable Range metadataVersions) {}

    /// `ownRelease` is that of this command.
    static UpgradeStatus of(
            ClusterNodes members,
            UpgradeProgress progress,
            Map<Integer, String> releases,
            String ownRelease,
            int targetVersion) {
        List<NodeRelease> nodes = members.nodes().stream()
                .map(node -> new NodeRelease(
                        node.id(),
                        nodeState(node, progress),
                        releases.get(node.id()),
                        progress.supported().get(node.id())))
                .toList();
        boolean canRollBack = progress.finalized() < targetVersion;
        List<Integer> outdated = canRollBack ? progress.behind(targetVersion) : onOlderRelease(releases, ownRelease);
        List<Integer> behind = outdated.stream()
                .sorted(Comparator.comparing(id -> id.equals(members.controller())))
                .toList();
        List<Integer> unknown = nodes.stream()
                .filter(node -> node.metadataVersions == null)
                .map(NodeRelease::id)
                .toList();
        List<String> enables = IntStream.rangeClosed(progress.finalized() + 1, targetVersion)
                .mapToObj(version -> "version " + version + ": "
                        + MetadataVersions.features(version).orElse("see the nodes' changelog"))
                .toList();
        String state;
        if (!canRollBack && behind.isEmpty()) state = "finalized";
        else if (behind.size() == nodes.size()) state = "not-started";
        else state = behind.isEmpty() && unknown.isEmpty() ? "ready-to-finalize" : "in-progress";
        return new UpgradeStatus(
                state, progress.finalized(), targetVersion, canRollBack, nodes, behind, unknown, enables);
    }

    private static List<Integer> onOlderRelease(Map<Integer, String> releases, String ownRelease) {
        return releases.entrySet().stream()
                .filter(node -> Stream.concat(Stream.of(ownRelease), releases.values().stream())
                        .anyMatch(other -> isOlder(node.getValue(), other)))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /// Commits have no order, and neither has a release that is `unknown`.
    private static boolean isOlder(String release, String other) {
        try {
            return withoutCommit(release).compareTo(withoutCommit(other)) < 0;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static ModuleDescriptor.Version withoutCommit(String release) {
        return ModuleDescriptor.Version.parse(release.replaceFirst("\\+.*", ""));
    }

    private static String nodeState(Node node, UpgradeProgress progress) {
        if (node.isFenced()) return "fenced";
        return progress.supported().containsKey(node.id()) ? "active" : "unreachable";
    }

    void print(PrintWriter out) {
        Table table = new Table("NODE", "STATE", "RELEASE", "METADATA-VERSIONS");
        for (NodeRelease node : nodes) {
            Range range = node.metadataVersions;
            table.row(node.id, node.state, node.release, range == null ? null : range.oldest() + "-" + range.newest());
        }
        table.print(out);
        out.println();
        Fields fields = new Fields(out, NAME_WIDTH);
        fields.print("UPGRADE", state);
        fields.print("METADATA VERSION", metadataVersion);
        fields.print(
                "ROLLBACK",
                (canRollBack ? "possible, to a release that supports" : "not possible to a release without")
                        + " metadata version " + metadataVersion);
        enables.forEach(version -> fields.print("FINALIZING ADDS", version));
    }

    String nextStep() {
        if (!canRollBack && restartOrder.isEmpty()) return "nothing to finalize";
        if (!unknown.isEmpty()) return "wait for " + UpgradeProgress.nodes(unknown) + " to come back";
        if (restartOrder.isEmpty()) return "chronik cluster upgrade finalize";
        List<Integer> later = restartOrder.subList(1, restartOrder.size());
        return "restart node " + restartOrder.getFirst() + " with the new release"
                + (later.isEmpty() ? "" : ", later " + UpgradeProgress.nodes(later));
    }
}
