package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Deliberate bugs in leases and hand-overs. A mutant's seed names its scenario, which every tenth seed repeats.
final class HandOverMutants {
    private HandOverMutants() {}

    static final List<Mutant> ALL = List.of(
            mutant(
                    "the controller responds before its decision is committed",
                    "ControllerService",
                    "after.last().whenComplete(",
                    "CompletableFuture.completedFuture(0L).whenComplete(",
                    40L),
            mutant("a node confirms its own lease", "Lease", ".skip(voters.size() / 2)", ".skip(0)", 8L),
            mutant("a lease never ends", "Lease", "return nowMs - confirmedMs < leaseMs;", "return true;", 8L),
            mutant(
                    "a node with stale metadata gets a lease",
                    "Lease",
                    "voter.ahead.status.lastIndex() <= appliedIndex",
                    "true",
                    9L),
            mutant(
                    "the lease is enough to reset a client",
                    "LeaseGate",
                    "StaleResponses.resets(response)",
                    "StaleResponses.resets(response) && !lease.use()",
                    89L),
            mutant(
                    "a response outlives the role that it was made in",
                    "KeptRoles",
                    "before.appliedIndex() == now.appliedIndex()",
                    "true",
                    9L),
            mutant(
                    "a sequence error needs no confirmation",
                    "StaleResponses",
                    "Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,",
                    "",
                    8L),
            mutant("a stalled disk is not reported", "DiskMonitor", "nowMs - fastAtMs >= sessionMs", "false", 0L),
            mutant(
                    "a replaced node that cannot apply metadata keeps its clients",
                    "SelfCheck",
                    "session.report(found, withdraws);",
                    "session.report(found, false);",
                    0L),
            mutant(
                    "broken links are ignored",
                    "HandOverPolicy",
                    "if (broken.isEmpty()) return suspects;",
                    "if (true) return suspects;",
                    23L),
            mutant(
                    "a node hands over although the others are as bad",
                    "HandOverPolicy",
                    "!hasSuccessors(image, id, suspects.keySet())",
                    "false",
                    6L),
            mutant("a node never returns", "HandOverPolicy", "nowMs - member.impairedMs < member.waitMs", "true", 2L));
}
