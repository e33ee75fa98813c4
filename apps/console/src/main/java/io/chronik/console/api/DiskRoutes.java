package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;

import io.chronik.console.client.ClientPool;
import io.chronik.http.Route;
import io.chronik.protocol.disk.DiskRequest;
import io.chronik.protocol.disk.DiskStatus;
import java.util.List;
import java.util.Optional;

/// The space of the nodes' disks.
public record DiskRoutes(ClientPool clients) {
    public List<Route> routes() {
        return List.of(Route.get("/v1/disks", READ, "Returns what takes each node's disk, and when it will be full.")
                .json(
                        DiskStatus.class,
                        call -> clients.send(call, DiskRequest.extension(), new DiskRequest(Optional.empty()))));
    }
}
