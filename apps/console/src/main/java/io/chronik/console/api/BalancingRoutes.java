package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;
import static io.chronik.http.AccessLevel.WRITE;

import io.chronik.admin.cluster.ReplicationOffer;
import io.chronik.console.client.ClientPool;
import io.chronik.console.client.DryRunPermissions;
import io.chronik.http.Call;
import io.chronik.http.Route;
import io.chronik.protocol.balancing.BalancingRequest;
import io.chronik.protocol.balancing.BalancingResponse;
import io.chronik.protocol.balancing.BalancingStatus;
import io.chronik.protocol.balancing.MovesPlan;
import io.chronik.protocol.balancing.WeakTopics;
import java.util.List;
import java.util.Optional;

/// The balancer's progress and plan, and the offer to replicate topics.
public record BalancingRoutes(ClientPool clients) {
    public List<Route> routes() {
        return List.of(
                Route.get("/v1/balancing", READ, "Returns what the balancer is doing, and its progress.")
                        .json(
                                BalancingStatus.class,
                                call -> send(call, new BalancingRequest.Describe())
                                        .status()),
                Route.get("/v1/balancing/plan", READ, "Returns the moves that a rebalance would make now.")
                        .json(MovesPlan.class, call -> rebalance(call, true)),
                Route.put("/v1/balancing/rebalance", WRITE, "Starts a rebalance, and returns its plan.")
                        .with(Route.DRY_RUN)
                        .json(MovesPlan.class, call -> rebalance(call, Route.DRY_RUN.isSet(call))),
                Route.delete("/v1/balancing/rebalance", WRITE, "Cancels the balancer's moves.")
                        .dryRun(call -> {
                            DryRunPermissions.requireAlterOnCluster(clients, call);
                            return List.of("revert the balancer's moves that are in progress, if any");
                        })
                        .action(call -> send(call, new BalancingRequest.Cancel())),
                Route.put("/v1/balancing/replication", WRITE, "Repairs the topics that are weaker than the default.")
                        .with(Route.DRY_RUN)
                        .json(MovesPlan.class, this::replicate));
    }

    private MovesPlan rebalance(Call call, boolean dryRun) {
        return send(call, new BalancingRequest.Start(Optional.empty(), dryRun))
                .plan()
                .orElseThrow();
    }

    private MovesPlan replicate(Call call) {
        ReplicationOffer offer = ReplicationOffer.toRepair(
                clients.admin(call), () -> clients.send(call, WeakTopics.EXTENSION, new WeakTopics.Request()));
        List<String> lackingMinInSync = offer.lackingMinInSync();
        int factor = offer.replicationFactor();
        boolean dryRun = Route.DRY_RUN.isSet(call);
        var resize = new BalancingRequest.Resize(offer.lackingReplicas(factor), factor, Optional.empty(), dryRun);
        MovesPlan plan = send(call, resize).plan().orElseThrow();
        if (!dryRun) ReplicationOffer.removeMinInSync(clients.admin(call), lackingMinInSync);
        return plan;
    }

    private BalancingResponse send(Call call, BalancingRequest request) {
        return clients.send(call, BalancingRequest.EXTENSION, request);
    }
}
