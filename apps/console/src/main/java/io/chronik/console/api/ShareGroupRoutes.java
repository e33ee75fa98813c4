package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;

import io.chronik.admin.share.QueueCounts;
import io.chronik.admin.share.QueueStatusRequest;
import io.chronik.admin.share.ShareGroupDetails;
import io.chronik.admin.share.ShareGroupLookup;
import io.chronik.admin.share.ShareGroupReader;
import io.chronik.base.Cap;
import io.chronik.console.client.ClientPool;
import io.chronik.http.Call;
import io.chronik.http.Route;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/// Share groups and the state of their records. [GroupRoutes] resets and deletes them.
public record ShareGroupRoutes(ClientPool clients) {
    /// Bounds the descriptions and offsets that are in memory at once.
    private static final Cap GROUPS_PER_REQUEST = Cap.of("console.share.groups.page", 200, 1);

    private static final int MAX_HOLDS = 500;
    private static final Sorting<ShareGroupRow> SORTING = Sorting.byName(ShareGroupRow::group)
            .or("state", ShareGroupRow::state)
            .or("members", ShareGroupRow::members)
            .or("lagSeconds", ShareGroupRow::lagSeconds)
            .or("waiting", row -> row.count(QueueCounts::waiting))
            .or("inFlight", row -> row.count(QueueCounts::inFlight))
            .or("backingOff", row -> row.count(QueueCounts::backingOff))
            .or("delayed", row -> row.count(QueueCounts::delayed))
            .or("blockedByKey", row -> row.count(QueueCounts::blockedByKey))
            .or("deadLettering", row -> row.count(QueueCounts::deadLettering))
            .or("dead", row -> row.count(QueueCounts::dead));

    /// The totals leave out the `unavailable` partitions.
    private record ShareGroupRow(
            String group,
            String state,
            int members,
            List<String> topics,
            long totalLag,
            @Nullable Long lagSeconds,
            @Nullable QueueCounts records,
            long stalled,
            long unavailable) {
        @Nullable
        Long count(Function<QueueCounts, Long> inState) {
            return records == null || unavailable > 0 ? null : inState.apply(records);
        }

        static ShareGroupRow of(ShareGroupDetails group) {
            List<ShareGroupDetails.Row> rows = group.partitions();
            return new ShareGroupRow(
                    group.group(),
                    group.state(),
                    group.members(),
                    rows.stream().map(ShareGroupDetails.Row::topic).distinct().toList(),
                    group.totalLag(),
                    group.lagSeconds(),
                    group.records(),
                    rows.stream().filter(row -> row.stall() != null).count(),
                    rows.stream().filter(row -> row.error() != null).count());
        }
    }

    private record ShareGroupList(int total, List<ShareGroupRow> groups) {}

    /// `nowMs` is the node's time, to compare with the expiry of a lock.
    private record ShareGroupView(ShareGroupDetails group, long nowMs, Set<AclOperation> may) {}

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/share-groups", READ, "Lists share groups with their records by state.")
                        .with(NamePage.PARAMETERS)
                        .with(SORTING.parameter())
                        .json(ShareGroupList.class, this::list),
                Route.get("/v1/topics/{topic}/share-groups", READ, "Lists the share groups of a topic.")
                        .with(TopicRoutes.TOPIC)
                        .with(NamePage.PARAMETERS)
                        .with(SORTING.parameter())
                        .json(ShareGroupList.class, this::ofTopic),
                Route.get("/v1/groups/{group}/queue", READ, "Describes a share group, and who holds its records.")
                        .with(GroupRoutes.GROUP)
                        .json(ShareGroupView.class, this::describe));
    }

    private ShareGroupList list(Call call) {
        return page(call, ShareGroupLookup.allNames(clients.admin(call)), group -> group);
    }

    private ShareGroupList ofTopic(Call call) {
        Admin admin = clients.admin(call);
        String topic = TopicRoutes.named(admin, call).name();
        Stream<String> consuming = GROUPS_PER_REQUEST
                .split(ShareGroupLookup.allNames(admin).toList())
                .stream()
                .flatMap(names ->
                        read(call, reader -> reader.offsets(ShareGroupLookup.describe(admin, names))).stream())
                .filter(entry -> entry.id().topic().equals(topic))
                .map(entry -> entry.id().group())
                .distinct();
        return page(call, consuming, group -> group.onTopic(topic));
    }

    private ShareGroupList page(Call call, Stream<String> names, UnaryOperator<ShareGroupDetails> part) {
        Function<List<String>, List<ShareGroupRow>> rows = some -> {
            List<ShareGroupDescription> groups = ShareGroupLookup.describe(clients.admin(call), some);
            return read(call, reader -> reader.details(groups, 0)).stream()
                    .map(part)
                    .map(ShareGroupRow::of)
                    .toList();
        };
        NamePage page = SORTING.page(names, call.parameters(), rows);
        return new ShareGroupList(page.total(), SORTING.sorted(rows.apply(page.names()), call.parameters()));
    }

    private ShareGroupView describe(Call call) {
        ShareGroupDescription group =
                ShareGroupLookup.named(clients.admin(call), call.parameters().text("group"));
        ShareGroupDetails details =
                read(call, reader -> reader.details(List.of(group), MAX_HOLDS)).getFirst();
        return new ShareGroupView(details, System.currentTimeMillis(), group.authorizedOperations());
    }

    private <T> T read(Call call, Function<ShareGroupReader, T> work) {
        return clients.withNodeClient(
                call,
                client -> work.apply(new ShareGroupReader(
                        client, request -> clients.send(call, QueueStatusRequest.extension(), request))));
    }
}
