package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Deliberate bugs that the simulation must detect. A bug that few seeds detect lists some seeds that do.
final class Mutants {
    private Mutants() {}

    static List<Mutant> general() {
        return List.of(
                mutant("high watermark from the fastest replica", "ReplicaProgress", """
                    long smallest = Long.MAX_VALUE;
                            for (int replica : replicas) smallest = Math.min(smallest, durableEnd(replica));""", """
                    long smallest = 0;
                            for (int replica : replicas) smallest = Math.max(smallest, durableEnd(replica));"""),
                mutant(
                        "diverged followers are not cut",
                        "Leading",
                        "if (position.lastFetchedEpoch() >= 0) {",
                        "if (position.fetchOffset() < 0) {"),
                mutant(
                        "a shrunk in-sync set counts before it is committed",
                        "ReplicaProgress",
                        "open.add(proposal);",
                        "isr = proposal.replicas();"),
                mutant(
                        "a grown in-sync set does not count until it is committed",
                        "ReplicaProgress",
                        "for (IsrProposal proposal : open) reached =",
                        "for (IsrProposal proposal : List.<IsrProposal>of()) reached =",
                        6L),
                mutant(
                        "the leader counts what it has not synced",
                        "Leading",
                        "long durableEnd = replica.log.view().durableEndOffset();",
                        "long durableEnd = replica.log.view().endOffset();"),
                mutant(
                        "a replica joins below the high watermark",
                        "ReplicaProgress",
                        "return follower.durableEnd >= highWatermark && follower.reachedMs",
                        "return follower.reachedMs"),
                mutant("the first fetch does not wait for a sync", "Following", """
                    void begin() {
                            syncThenFetch();""", """
                    void begin() {
                            fetch(replica.log.view());"""),
                mutant("no fetch waits for a sync", "Following", "if (replica.syncIfNeeded()) return;", ""),
                mutant(
                        "a late answer is taken",
                        "Following",
                        "return state == State.FETCHING && fetched.fetchId() == pendingFetchId;",
                        "return fetched.fetchId() > 0;",
                        57L),
                mutant(
                        "committed with too few in sync",
                        "ReplicaProgress",
                        "if (!hasEnoughInSync() || hasElr || isr.isEmpty()) return false;",
                        "if (isr.isEmpty()) return false;"),
                mutant(
                        "a change of settings forgets who is open",
                        "Partition",
                        "if (replica.role() instanceof Leading leading) leading.setMinInSync(newMinInSyncReplicas);",
                        """
                    if (replica.role() instanceof Leading) {
                        Leading anew = new Leading(replica, newMinInSyncReplicas, maxLagMs);
                        replica.become(anew);
                        anew.advanceSelf();
                    }""",
                        94L),
                mutant(
                        "a new leader says at once where the log ends",
                        "Leading",
                        "return progress.highWatermark() >= electedEnd;",
                        "return progress.highWatermark() >= 0;",
                        14L),
                mutant(
                        "a new leader takes its followers for caught up",
                        "ReplicaProgress",
                        "private long durableEnd;",
                        "private long durableEnd = Long.MAX_VALUE;"),
                mutant(
                        "a follower believes its leader's high watermark",
                        "Following",
                        "long committed = Math.min(leaderHighWatermark, log.durableEndOffset());",
                        "long committed = leaderHighWatermark;",
                        7L),
                mutant(
                        "a duplicate is acknowledged before its original",
                        "Leading",
                        "acknowledge(duplicate.endOffset(), acks, timeoutMs, outcome, reply);",
                        "reply.on(outcome);"),
                mutant(
                        "a cut forgets producers",
                        "ProducerRebuild",
                        "log.run(before.offset(), (buffer, at) -> states.onAppended(buffer, at, nowMs));",
                        "",
                        49L),
                mutant(
                        "a cut forgets what was synced of the log",
                        "SyncProgress",
                        "endOffset = Math.min(endOffset, newEndOffset);",
                        "",
                        6L),
                mutant(
                        "a new process stands where the one before stood",
                        "NodeLifecycle",
                        "withElections(new Command.AddNode(node), rule, process.nodeId())",
                        "withElections(new Command.AddNode(new NodeImage(node.id(), epoch, node.directoryId(),"
                                + " node.incarnationId(), node.endpoints(), node.rack(), NodeImage.State.ACTIVE,"
                                + " node.draining(), node.reportedIndex(), node.metadataVersions())),"
                                + " lostData ? rule : (elections, nodeId) -> List.of(), process.nodeId())",
                        9L),
                mutant(
                        "a proposal on an older basis is committed",
                        "AlterPartitions",
                        "if (requested.partitionEpoch() < before.partitionEpoch()) return Errors.INVALID_UPDATE_VERSION;",
                        "",
                        32L),
                mutant(
                        "an earlier registration joins",
                        "AlterPartitions",
                        "return present && node.orElseThrow().mayJoinIsr();",
                        "return true;",
                        2822L),
                mutant(
                        "anybody is elected",
                        "PartitionElections",
                        "if (eligible.contains(replica) && mayLead(replica)) return replica;",
                        "if (mayLead(replica)) return replica;",
                        25L),
                new Mutant(
                        "a snapshot forgets settings",
                        "ImageSnapshot",
                        "new TreeMap<>(image.configOf(resource(topic))), out);",
                        "new TreeMap<>(), out);",
                        List.of()),
                mutant(
                        "a large change is applied in part",
                        "AppliedImage",
                        "commands.forEach(changes::apply);",
                        "commands.stream().limit(2).forEach(changes::apply);"),
                mutant(
                        "a node follows the metadata from before its registration",
                        "ReplicaLifecycle",
                        "return image.node(nodeId).filter(node -> node.epoch() >= nodeEpoch).isPresent();",
                        "return true;",
                        23L),
                mutant(
                        "replicas that are open miss their new roles",
                        "ReplicaLifecycle",
                        "if (partition != null) roles.assign(partition, state, latest);",
                        ""),
                mutant(
                        "a coordinator serves before its high watermark tells what is committed",
                        "CoordinatorElections",
                        "if (!over && !view.servesLatest()) return;",
                        "",
                        71L),
                mutant(
                        "a commit of offsets is acknowledged when it is appended",
                        "ReplicaCoordinatorLog",
                        "listener.onHighWatermark(view.highWatermark());",
                        "listener.onHighWatermark(view.log().endOffset());"),
                mutant(
                        "a coordinator stays when its node does not lead any more",
                        "CoordinatorElections",
                        "coordinator.onResignation(partition.id().partition(), OptionalInt.of(leaderEpoch));",
                        "",
                        6L));
    }
}
