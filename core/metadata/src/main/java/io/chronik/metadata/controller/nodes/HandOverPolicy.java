package io.chronik.metadata.controller.nodes;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/// Decides which nodes hand over their partitions, and when they return (`docs/design/replication.md`). A
/// node that has handed over is in the state `SHUTTING_DOWN`: it leads only what no other node can, and is
/// only in the ISRs that would be smaller than `min.insync.replicas` without it.
///
/// - A node hands over only while at least half of all nodes are clearly better, and are left to do the work.
/// - Of nodes that cannot reach each other, the one with the most broken links hands over.
/// - It returns once it has been well for a waiting period, which doubles when it fails again soon.
///
/// The state lasts for one term of the controller. All times are multiples of the session timeout.
public final class HandOverPolicy {
    private static final int FIRST_WAIT_SESSIONS = 2;
    private static final int LONGEST_WAIT_SESSIONS = 16;
    private static final int FORGOTTEN_AFTER_SESSIONS = 60;
    private static final long NEVER = Long.MIN_VALUE / 2;

    private static final class Member {
        final long epoch;
        NodeCondition condition = NodeCondition.GOOD;
        long reportedMs;
        long suspectedSinceMs = NEVER;
        long impairedMs = NEVER;
        long waitMs;
        boolean out;

        Member(long epoch) {
            this.epoch = epoch;
        }
    }

    private final int controller;
    private final long sessionMs;
    private final Map<Integer, Member> members = new TreeMap<>();

    public HandOverPolicy(int controller, long sessionMs) {
        this.controller = controller;
        this.sessionMs = sessionMs;
    }

    /// A heartbeat of a node that does not want to stop.
    public void onReport(NodeImage node, NodeCondition condition, long nowMs) {
        Member member = members.get(node.id());
        if (member == null || member.epoch != node.epoch()) {
            member = new Member(node.epoch());
            members.put(node.id(), member);
            if (node.state() == NodeImage.State.SHUTTING_DOWN) takeOut(member, nowMs); // By an earlier controller.
        }
        member.condition = condition;
        member.reportedMs = nowMs;
    }

    public void onStopping(int node) {
        members.remove(node);
    }

    /// The nodes that should be without work now, with the cause. `isNeeded` tells whether some partition would
    /// have no leader without a node.
    public Map<Integer, Impairment> review(ClusterImage image, IntPredicate isNeeded, long nowMs) {
        members.entrySet()
                .removeIf(member -> image.node(member.getKey())
                        .filter(node -> node.epoch() == member.getValue().epoch)
                        .isEmpty());
        Map<Integer, Impairment> suspects = suspects(image);
        Map<Integer, Impairment> out = new TreeMap<>();
        members.forEach((id, member) -> {
            Impairment cause = suspects.get(id);
            if (cause == null || !hasSuccessors(image, id, suspects.keySet()) || isNeeded.test(id)) {
                member.suspectedSinceMs = NEVER;
                return;
            }
            if (member.suspectedSinceMs == NEVER) member.suspectedSinceMs = nowMs;
            // Meanwhile the others report whether they are as bad. A silent node is left to its session timeout.
            if (!member.out && member.reportedMs - member.suspectedSinceMs < sessionMs / 2) return;
            takeOut(member, nowMs);
            out.put(id, cause);
        });
        members.forEach((id, member) -> {
            if (!member.out || out.containsKey(id)) return;
            Impairment cause = member.condition.impairment();
            member.out = nowMs - member.impairedMs < member.waitMs
                    && isHalf(image, others(image, id, out.keySet()))
                    && !isNeeded.test(id);
            if (member.out) out.put(id, cause);
        });
        return out;
    }

    private void takeOut(Member member, long nowMs) {
        if (!member.out) {
            boolean again = nowMs - member.impairedMs < FORGOTTEN_AFTER_SESSIONS * sessionMs;
            member.waitMs = again
                    ? Math.min(2 * member.waitMs, LONGEST_WAIT_SESSIONS * sessionMs)
                    : FIRST_WAIT_SESSIONS * sessionMs;
        }
        member.out = true;
        member.impairedMs = nowMs;
    }

    private Map<Integer, Impairment> suspects(ClusterImage image) {
        Map<Integer, Impairment> suspects = new TreeMap<>();
        List<Link> broken = new ArrayList<>();
        members.forEach((id, member) -> {
            if (member.condition.impairment() != Impairment.NONE) suspects.put(id, member.condition.impairment());
            for (int peer : member.condition.unreachable()) {
                if (isLive(image, id) && isLive(image, peer)) broken.add(new Link(id, peer));
            }
        });
        while (true) {
            broken.removeIf(link -> suspects.containsKey(link.from) || suspects.containsKey(link.to));
            if (broken.isEmpty()) return suspects;
            suspects.put(mostToBlame(broken), Impairment.UNREACHABLE);
        }
    }

    private record Link(int from, int to) {}

    /// Among equals, it keeps an earlier choice, and spares the controller.
    private int mostToBlame(List<Link> broken) {
        return members.entrySet().stream()
                .max(Comparator.<Map.Entry<Integer, Member>>comparingLong(node -> broken.stream()
                                .filter(link -> link.from == node.getKey() || link.to == node.getKey())
                                .count())
                        .thenComparing(node -> node.getValue().out)
                        .thenComparing(node -> node.getKey() != controller)
                        .thenComparing(Map.Entry::getKey))
                .orElseThrow()
                .getKey();
    }

    private boolean isLive(ClusterImage image, int id) {
        return members.containsKey(id)
                && image.node(id).filter(node -> !node.fenced()).isPresent();
    }

    private boolean hasSuccessors(ClusterImage image, int id, Set<Integer> suspects) {
        // A controller of an earlier release would never let the node return.
        boolean supported = image.nodes().values().stream()
                .allMatch(node -> node.metadataVersions().newest() >= MetadataVersions.HAND_OVERS);
        return supported
                && isHalf(
                        image,
                        others(image, id, suspects)
                                .filter(other -> conditionOf(other.id()).isBetterThan(conditionOf(id))));
    }

    private NodeCondition conditionOf(int id) {
        Member member = members.get(id);
        return member == null ? NodeCondition.GOOD : member.condition;
    }

    private Stream<NodeImage> others(ClusterImage image, int id, Set<Integer> excluded) {
        return image.nodes().values().stream()
                .filter(node -> node.id() != id && !excluded.contains(node.id()))
                .filter(node -> node.mayLead() || isLive(image, node.id()));
    }

    private static boolean isHalf(ClusterImage image, Stream<NodeImage> nodes) {
        return 2 * nodes.count() >= image.nodes().size();
    }
}
