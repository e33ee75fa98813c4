package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;

import io.chronik.admin.group.GroupDetails;
import io.chronik.admin.group.GroupReader;
import io.chronik.admin.group.TopicGroups;
import io.chronik.console.client.ClientPool;
import io.chronik.console.usage.GroupProgress;
import io.chronik.console.usage.Rates;
import io.chronik.http.Call;
import io.chronik.http.Route;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;

/// The lists of consumer groups, with their lag and rates.
public record GroupListRoutes(ClientPool clients, Rates rates) {
    /// Groups are not sorted by the lag in seconds, which would read a record for each partition of every group.
    private static final Sorting<Measured> SORTING = Sorting.<Measured>byName(row -> row.group.group())
            .or("state", row -> row.group.state())
            .or("members", row -> row.group.members())
            .or("lag", row -> row.progress.lag())
            .or("recordsOut", row -> row.progress.recordsOut());

    private record Measured(GroupDetails group, GroupProgress progress) {}

    /// `progress` has an entry for each of the `groups`, in their order.
    private record GroupList(int total, List<GroupDetails> groups, List<GroupProgress> progress) {}

    private record TopicGroupList(int total, List<TopicGroup> groups, List<GroupProgress> progress) {}

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/groups", READ, "Lists consumer groups with their lag.")
                        .with(NamePage.PARAMETERS)
                        .with(SORTING.parameter())
                        .json(GroupList.class, clients.inTurnIf(Sorting::readsAll, this::all)),
                Route.get("/v1/topics/{topic}/groups", READ, "Lists the consumer groups of a topic with their lag.")
                        .with(TopicRoutes.TOPIC)
                        .with(NamePage.PARAMETERS)
                        .with(SORTING.parameter())
                        .json(TopicGroupList.class, clients.inTurn(this::ofTopic)));
    }

    private GroupList all(Call call) {
        return list(call, TopicGroups.allNames(clients.admin(call)), Optional.empty());
    }

    private TopicGroupList ofTopic(Call call) {
        Admin admin = clients.admin(call);
        String topic = TopicRoutes.named(admin, call).name();
        GroupList list = list(call, TopicGroups.namesOf(admin, topic), Optional.of(topic));
        return new TopicGroupList(
                list.total,
                list.groups.stream().map(group -> TopicGroup.of(group, topic)).toList(),
                list.progress);
    }

    private GroupList list(Call call, Stream<String> names, Optional<String> topic) {
        NamePage page = SORTING.page(names, call.parameters(), some -> measure(call, some, topic, false));
        List<Measured> rows = SORTING.sorted(measure(call, page.names(), topic, true), call.parameters());
        return new GroupList(
                page.total(),
                rows.stream().map(Measured::group).toList(),
                rows.stream().map(Measured::progress).toList());
    }

    /// Reads only what the order needs, unless the groups `areShown`.
    private List<Measured> measure(Call call, List<String> names, Optional<String> topic, boolean areShown) {
        if (names.isEmpty()) return List.of();
        Admin admin = clients.admin(call);
        long budgetMs = areShown ? GroupRoutes.READ_BUDGET_MS : 0;
        List<GroupDetails> groups = clients.withNodeClient(
                call,
                client ->
                        new GroupReader(admin, client, budgetMs).details(TopicGroups.describe(admin, names), areShown));
        return groups.stream()
                .map(group -> new Measured(group, GroupProgress.of(group, topic, call.principal(), rates)))
                .toList();
    }
}
