package io.chronik.metadata.controller.topics;

import io.chronik.metadata.NodeImage;
import io.chronik.metadata.controller.Members;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.jspecify.annotations.Nullable;

/// Spreads replicas over nodes and racks. Leaders rotate through a ring of nodes in which the racks alternate. A
/// partition's followers are the next nodes in the ring, preferably from racks without a replica yet, and their
/// distance from the leader changes with each pass. The same seed and nodes always give the same placement.
///
/// A member that is down gets replicas if the others are too few, or span too few racks. It then gets its share of the
/// preferred leaders too, so that its absence leaves no trace.
final class ReplicaPlacer {
    private record Member(int id, String rack) {
        /// A node without a rack is a rack of its own.
        static Member of(int id, @Nullable String rack) {
            return new Member(id, rack == null ? OWN_RACK + id : rack);
        }
    }

    private static final String OWN_RACK = "\0";

    private final List<Member> live;
    /// Fenced, shutting down or not registered yet.
    private final List<Member> absent = new ArrayList<>();
    /// The last resort.
    private final List<Member> draining = new ArrayList<>();

    private final long seed;

    ReplicaPlacer(Members members, long seed) {
        List<NodeImage> nodes = new ArrayList<>(members.image().nodes().values());
        nodes.sort(Comparator.comparingInt(NodeImage::id));
        // Draining nodes lead only if no other node can.
        Predicate<NodeImage> takes =
                nodes.stream().anyMatch(NodeImage::takesReplicas) ? NodeImage::takesReplicas : NodeImage::mayLead;
        List<Member> takers = new ArrayList<>();
        for (NodeImage node : nodes) {
            (takes.test(node) ? takers : node.draining() ? draining : absent).add(Member.of(node.id(), node.rack()));
        }
        members.awaited().forEach(id -> absent.add(Member.of(id, null)));
        this.live = ring(takers);
        this.seed = seed;
    }

    /// Replicas of partitions [firstPartition, firstPartition + count), preferred leader first. Each has a live one.
    List<List<Integer>> place(int firstPartition, int count, int replicationFactor) {
        if (live.isEmpty()) throw new InvalidReplicationFactorException("All brokers are currently fenced.");
        int memberCount = live.size() + absent.size() + draining.size();
        if (replicationFactor > memberCount) {
            throw new InvalidReplicationFactorException("The target replication factor of " + replicationFactor
                    + " cannot be reached because only " + memberCount + " broker(s) are registered.");
        }
        List<Member> needed = neededAbsent(replicationFactor);
        List<List<Integer>> placed = new ArrayList<>(count);
        for (int i = 0; i < count; i++) placed.add(replicas(firstPartition + i, replicationFactor, needed));
        return placed;
    }

    private List<Member> neededAbsent(int replicationFactor) {
        if (replicationFactor > live.size()) return List.copyOf(absent);
        Set<String> racks = live.stream().map(Member::rack).collect(Collectors.toSet());
        if (replicationFactor <= racks.size()) return List.of();
        return absent.stream()
                .filter(node -> !node.rack.startsWith(OWN_RACK) && !racks.contains(node.rack))
                .toList();
    }

    private List<Integer> replicas(int partition, int replicationFactor, List<Member> needed) {
        int slots = live.size() + needed.size();
        int slot = (Math.floorMod(seed, slots) + partition) % slots;
        int round = partition / slots;
        List<Member> running = candidates(slot < live.size() ? slot : round + slot, round);
        List<Member> waiting = new ArrayList<>(needed);
        Collections.rotate(waiting, slot < live.size() ? -partition : live.size() - slot);

        Choice choice = new Choice(replicationFactor);
        if (slot >= live.size()) choice.add(waiting.getFirst());
        choice.add(running.getFirst());
        running.forEach(choice::addIfNewRack);
        // For the sake of racks, the ISR starts with no less than a majority, or one replica of two.
        int maxAbsent = Math.max(1, (replicationFactor - 1) / 2);
        for (Member node : waiting) {
            if (waiting.stream().filter(choice::has).count() < maxAbsent) choice.addIfNewRack(node);
        }
        running.forEach(choice::add);
        waiting.forEach(choice::add);
        draining.forEach(choice::add);
        return List.copyOf(choice.replicas);
    }

    /// The replicas of one partition. It ignores nodes once it is complete.
    private static final class Choice {
        final List<Integer> replicas = new ArrayList<>();
        private final Set<String> racks = new HashSet<>();
        private final int size;

        Choice(int size) {
            this.size = size;
        }

        boolean has(Member node) {
            return replicas.contains(node.id);
        }

        void add(Member node) {
            if (replicas.size() == size || has(node)) return;
            replicas.add(node.id);
            racks.add(node.rack);
        }

        void addIfNewRack(Member node) {
            if (!racks.contains(node.rack)) add(node);
        }
    }

    /// All live nodes: the leader, then the others in ring order beginning `round` further on.
    private List<Member> candidates(int leader, int round) {
        int others = live.size() - 1;
        List<Member> candidates = new ArrayList<>(live.size());
        candidates.add(live.get(leader % live.size()));
        for (int i = 0; i < others; i++) {
            candidates.add(live.get((leader + 1 + (round + i) % others) % live.size()));
        }
        return candidates;
    }

    private static List<Member> ring(List<Member> nodes) {
        Map<String, Deque<Member>> racks = new TreeMap<>();
        for (Member node : nodes) {
            racks.computeIfAbsent(node.rack, rack -> new ArrayDeque<>()).add(node);
        }
        Collection<Deque<Member>> waiting = racks.values();
        List<Member> ring = new ArrayList<>(nodes.size());
        while (ring.size() < nodes.size()) {
            for (Deque<Member> rack : waiting) {
                if (!rack.isEmpty()) ring.add(rack.removeFirst());
            }
        }
        return ring;
    }
}
