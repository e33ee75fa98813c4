package io.chronik.console;

import io.chronik.admin.AdminResults;
import io.chronik.admin.Failure;
import io.chronik.admin.NotFound;
import io.chronik.admin.group.GroupDetails;
import io.chronik.admin.group.GroupHistory;
import io.chronik.admin.group.GroupReader;
import io.chronik.admin.group.OffsetReset;
import io.chronik.admin.group.PartitionsArgument;
import io.chronik.admin.group.ResetTarget;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;

/// Consumer groups.
final class GroupRoutes {
    private static final long READING_MS = 1_000;

    private GroupRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.of("GET /v1/groups", Route.Kind.READS, GroupRoutes::list),
                Route.of("GET /v1/groups/{group}", Route.Kind.READS, GroupRoutes::describe),
                Route.of("DELETE /v1/groups/{group}", Route.Kind.CHANGES, GroupRoutes::delete),
                Route.of("GET /v1/groups/{group}/reset", Route.Kind.READS, call -> reset(call, false)),
                Route.of("POST /v1/groups/{group}/reset", Route.Kind.CHANGES, call -> reset(call, true)));
    }

    private static Object list(Call call) {
        Admin admin = call.admin();
        NamePage listing = NamePage.of(
                AdminResults.await(admin.listGroups(ListGroupsOptions.forConsumerGroups())
                                .all())
                        .stream()
                        .map(GroupListing::groupId),
                call.given());
        var answers = admin.describeConsumerGroups(listing.names()).describedGroups();
        List<ConsumerGroupDescription> groups = new ArrayList<>();
        for (String name : listing.names()) {
            try {
                groups.add(AdminResults.await(AdminResults.resultFor(name, answers)));
            } catch (Failure e) {
                // One that is gone meanwhile, or of which the visitor may know only the name, is left out.
                if (!NotFound.isErrorResponse(e.getCause())) throw e;
            }
        }
        return Map.of("total", listing.total(), "groups", details(call, groups));
    }

    private static Object describe(Call call) {
        ConsumerGroupDescription group =
                GroupReader.named(call.admin(), call.given().text("group"));
        GroupHistory history = call.onWire(wire -> GroupHistory.of(wire, group)).orElse(GroupHistory.NONE);
        return Map.of(
                "group",
                details(call, List.of(group)).getFirst(),
                "timeline",
                history.timeline(),
                "lags",
                history.lags(),
                "may",
                group.authorizedOperations());
    }

    private static List<GroupDetails> details(Call call, List<ConsumerGroupDescription> groups) {
        return call.onWire(wire -> new GroupReader(call.admin(), wire, READING_MS).details(groups));
    }

    private static Object delete(Call call) {
        AdminResults.await(call.admin()
                .deleteConsumerGroups(List.of(call.given().text("group")))
                .all());
        return Map.of();
    }

    private static Object reset(Call call, boolean applies) {
        OffsetReset reset = new OffsetReset(call.admin(), call.given().text("group"));
        List<OffsetReset.Move> moves = reset.plan(
                Call.parsed(call.given().text("to"), text -> ResetTarget.parse(text, Instant.now())),
                call.given().find("topic").map(text -> Call.parsed(text, PartitionsArgument::parse)).stream()
                        .toList());
        if (applies) reset.apply(moves);
        return Map.of("moves", moves);
    }
}
