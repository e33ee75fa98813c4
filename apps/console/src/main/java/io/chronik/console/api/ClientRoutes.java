package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;

import io.chronik.admin.client.ClientInfo;
import io.chronik.admin.client.ClientListing;
import io.chronik.admin.client.ClientQuery;
import io.chronik.console.client.ClientPool;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.protocol.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/// Listing the applications that use the cluster.
public record ClientRoutes(ClientPool clients) {
    private static final int MAX_LIBRARIES = 50;
    private static final Sorting<ClientInfo> SORTING = Sorting.byName(ClientInfo::clientId)
            .or("library", client -> client.software() + " " + client.version())
            .or(
                    "produceLatency",
                    client -> client.produceLatency()
                            .map(ClientInfo.Latency::avgMs)
                            .orElse(null))
            .or(
                    "clientLatency",
                    client -> client.reported()
                            .flatMap(ClientInfo.Reported::latency)
                            .map(ClientInfo.Latency::avgMs)
                            .orElse(null))
            .or("errors", ClientInfo::errorCount)
            .or("connections", ClientInfo::connections);

    /// `total` and `libraries` cover all pages. `warnings` say why the list may be incomplete.
    private record ClientPage(int total, List<ClientInfo> clients, List<Library> libraries, List<String> warnings) {}

    private record Library(String software, String version, long clients) {}

    public List<Route> routes() {
        return List.of(Route.get(
                        "/v1/clients",
                        READ,
                        "Lists the clients of the last 15 minutes, with their libraries, topics, latencies and errors.")
                .with(
                        Parameter.text("filter", "Text that the id, library, version, user or address contains."),
                        Parameter.text("topic", "Lists only clients that use this topic."),
                        Parameter.text("id", "Lists only clients with this `client.id`, and adds their metrics."),
                        Parameter.integer("skip", "The number of entries to skip. Default: 0."),
                        Parameter.integer("limit", "The maximum number of entries, from 1 to 500. Default: 50."))
                .with(SORTING.parameter())
                .json(ClientPage.class, this::list));
    }

    private ClientPage list(Call call) {
        JsonObject parameters = call.parameters();
        var query = new ClientQuery(parameters.find("filter"), parameters.find("topic"), parameters.find("id"));
        ClientListing listing = clients.send(call, ClientQuery.extension(), query);
        List<ClientInfo> all = listing.clients();
        List<Library> libraries = libraries(all);
        List<String> warnings = new ArrayList<>(listing.warnings());
        if (libraries.size() > MAX_LIBRARIES)
            warnings.add("Only the " + MAX_LIBRARIES + " most used of " + libraries.size() + " libraries are listed.");
        return new ClientPage(
                all.size(),
                NamePage.slice(SORTING.sorted(all, parameters), parameters),
                libraries.stream().limit(MAX_LIBRARIES).toList(),
                warnings);
    }

    /// The most used first.
    private static List<Library> libraries(List<ClientInfo> all) {
        return all.stream()
                .collect(Collectors.groupingBy(one -> List.of(one.software(), one.version()), Collectors.counting()))
                .entrySet()
                .stream()
                .map(entry ->
                        new Library(entry.getKey().getFirst(), entry.getKey().getLast(), entry.getValue()))
                .sorted(Comparator.comparingLong(Library::clients)
                        .reversed()
                        .thenComparing(Library::software)
                        .thenComparing(Library::version))
                .toList();
    }
}
