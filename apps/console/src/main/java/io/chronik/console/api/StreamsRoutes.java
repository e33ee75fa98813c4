package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;

import io.chronik.admin.group.TopologyGraph;
import io.chronik.console.client.ClientPool;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import java.util.List;

/// What streams groups have beyond the [routes of all groups][GroupRoutes].
public record StreamsRoutes(ClientPool clients) {
    public List<Route> routes() {
        return List.of(Route.get("/v1/groups/{group}/topology", READ, "Returns the topology of a streams group.")
                .with(Parameter.text("group", "The group id.").required())
                .json(
                        TopologyGraph.class,
                        call -> TopologyGraph.read(
                                clients.admin(call), call.parameters().text("group"))));
    }
}
