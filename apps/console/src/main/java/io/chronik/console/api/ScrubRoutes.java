package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;
import static io.chronik.http.AccessLevel.WRITE;

import io.chronik.console.client.ClientPool;
import io.chronik.http.Route;
import io.chronik.protocol.scrub.LostRecords;
import io.chronik.protocol.scrub.ScrubRequest;
import io.chronik.protocol.scrub.ScrubStatus;
import java.util.List;

/// Scrubs, the damage that is being repaired, and the records that were lost.
public record ScrubRoutes(ClientPool clients) {
    public List<Route> routes() {
        return List.of(
                Route.get("/v1/scrub", READ, "Returns each node's scrub, and the damaged records.")
                        .json(
                                ScrubStatus.class,
                                call -> clients.send(call, ScrubRequest.EXTENSION, new ScrubRequest.DescribeScrub())),
                Route.get("/v1/losses", READ, "Returns the events that may have lost acknowledged records.")
                        .json(
                                LostRecords.class,
                                call -> clients.send(call, LostRecords.EXTENSION, new LostRecords.Request(0))),
                Route.put("/v1/scrub", WRITE, "Starts a scrub on all nodes.")
                        .json(
                                ScrubStatus.class,
                                call -> clients.send(call, ScrubRequest.EXTENSION, new ScrubRequest.StartScrub())));
    }
}
