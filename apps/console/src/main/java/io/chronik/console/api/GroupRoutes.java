package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;
import static io.chronik.http.AccessLevel.WRITE;

import io.chronik.admin.cluster.ConfigChanges;
import io.chronik.admin.group.GroupConfig;
import io.chronik.admin.group.GroupDeletion;
import io.chronik.admin.group.GroupDetails;
import io.chronik.admin.group.GroupHistory;
import io.chronik.admin.group.GroupReader;
import io.chronik.admin.group.GroupTypes;
import io.chronik.admin.group.OffsetReset;
import io.chronik.admin.group.PartitionsArgument;
import io.chronik.admin.group.ResetTarget;
import io.chronik.admin.share.ShareOffsetReset;
import io.chronik.console.client.ClientPool;
import io.chronik.console.usage.GroupProgress;
import io.chronik.console.usage.Rates;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import io.chronik.protocol.cost.Proposal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;

/// The lag and timeline of consumer groups, and the settings, offset resets and deletion of groups of any type.
public record GroupRoutes(ClientPool clients, Rates rates) {
    /// The time for reading the records whose age is a group's lag in seconds.
    static final long READ_BUDGET_MS = 1_000;

    static final Parameter GROUP = Parameter.text("group", "The group id.").required();
    private static final List<Parameter> RESET = List.of(
            GROUP,
            Parameter.text("to", "The target: `start`, `end`, `undo`, an offset, `shift:N` or `@TIME`.")
                    .required(),
            Parameter.text("topic", "`TOPIC` or `TOPIC:PARTITION`. Default: all partitions with a committed offset."));

    private record GroupView(
            GroupDetails group,
            List<GroupHistory.Event> timeline,
            List<GroupHistory.Lag> lags,
            Set<AclOperation> may,
            GroupProgress progress) {}

    private record ResetPlan(List<OffsetReset.Move> moves) {}

    /// `type` is `Share`, `Streams`, or `Consumer` for any other group and for a missing one.
    private record GroupKind(String type) {}

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/groups/{group}", READ, "Describes a group, with its timeline and lag history.")
                        .with(GROUP)
                        .json(GroupView.class, this::describe),
                Route.get("/v1/groups/{group}/type", READ, "Tells a share or streams group from a consumer group.")
                        .with(GROUP)
                        .json(GroupKind.class, call -> new GroupKind(type(call).toString())),
                Route.get("/v1/groups/{group}/configs", READ, "Lists the settings of a group.")
                        .with(GROUP)
                        .jsonArray(GroupConfig.Setting.class, this::settings),
                Route.patch("/v1/groups/{group}/configs", WRITE, "Changes the settings of a group.")
                        .with(
                                GROUP,
                                Parameter.of(
                                                "configs",
                                                Parameter.Type.SETTINGS,
                                                "Settings by name. Null restores the default.")
                                        .required())
                        .dryRun(call -> alter(call, true))
                        .costs(call -> clients.costs(
                                call,
                                Proposal.configure(
                                        ConfigResource.Type.GROUP,
                                        call.parameters().text("group"),
                                        call.parameters().object("configs").fields())))
                        .action(call -> alter(call, false)),
                Route.delete("/v1/groups/{group}", WRITE, "Deletes a group and its committed offsets.")
                        .with(GROUP)
                        .dryRun(this::previewDeletion)
                        .costs(call -> clients.costs(
                                call, new Proposal.DeleteGroup(call.parameters().text("group"))))
                        .action(this::delete),
                Route.get("/v1/groups/{group}/reset", READ, "Previews an offset reset.")
                        .with(RESET)
                        .json(ResetPlan.class, call -> reset(call, false)),
                Route.post("/v1/groups/{group}/reset", WRITE, "Resets the offsets of a group that has no members.")
                        .with(RESET)
                        .with(Route.DRY_RUN)
                        .echoing(ResetPlan.class)
                        .json(ResetPlan.class, call -> reset(call, !Route.DRY_RUN.isSet(call))));
    }

    private GroupView describe(Call call) {
        ConsumerGroupDescription group =
                GroupReader.named(clients.admin(call), call.parameters().text("group"));
        GroupHistory history = clients.withNodeClient(call, client -> GroupHistory.of(client, group))
                .orElse(GroupHistory.NONE);
        GroupDetails details = clients.withNodeClient(
                        call,
                        client -> new GroupReader(clients.admin(call), client, READ_BUDGET_MS).details(List.of(group)))
                .getFirst();
        return new GroupView(
                details,
                history.timeline(),
                history.lags(),
                group.authorizedOperations(),
                GroupProgress.of(details, Optional.empty(), call.principal(), rates));
    }

    private GroupType type(Call call) {
        return GroupTypes.of(clients.admin(call), call.parameters().text("group"));
    }

    private GroupConfig config(Call call) {
        return new GroupConfig(clients.admin(call), call.parameters().text("group"));
    }

    private List<GroupConfig.Setting> settings(Call call) {
        return config(call).settings(type(call));
    }

    /// Returns the effects.
    private List<String> alter(Call call, boolean validateOnly) {
        Map<String, Optional<String>> values =
                call.parameters().object("configs").fields();
        if (values.isEmpty()) throw new Failure("nothing to change; specify configs");
        AdminResults.await(config(call).alter(values, validateOnly));
        return ConfigChanges.effects(values, "the group " + call.parameters().text("group"));
    }

    private List<String> previewDeletion(Call call) {
        String group = call.parameters().text("group");
        GroupType type = type(call);
        // It names the nearest group, if this one does not exist.
        if (type != GroupType.SHARE) GroupReader.named(clients.admin(call), group);
        AdminResults.await(GroupDeletion.check(clients.admin(call), group, type));
        return List.of(
                type == GroupType.SHARE
                        ? "delete the share group " + group + ", with its delivery state"
                        : "delete the group " + group + ", with its committed offsets");
    }

    private void delete(Call call) {
        AdminResults.await(clients.admin(call)
                .deleteConsumerGroups(List.of(call.parameters().text("group")))
                .all());
    }

    private ResetPlan reset(Call call, boolean applies) {
        JsonObject parameters = call.parameters();
        String group = parameters.text("group");
        ResetTarget target = Call.parsed(parameters.text("to"), text -> ResetTarget.parse(text, Instant.now()));
        List<PartitionsArgument> arguments =
                parameters.find("topic").map(text -> Call.parsed(text, PartitionsArgument::parse)).stream()
                        .toList();
        if (type(call) == GroupType.SHARE) {
            return clients.withNodeClient(call, client -> {
                ShareOffsetReset reset = new ShareOffsetReset(clients.admin(call), client, group);
                List<OffsetReset.Move> moves = reset.plan(target, arguments);
                if (applies) reset.apply(moves);
                return new ResetPlan(moves);
            });
        }
        return clients.withNodeClient(call, nodes -> {
            OffsetReset reset = new OffsetReset(clients.admin(call), nodes, group);
            List<OffsetReset.Move> moves = reset.plan(target, arguments);
            if (applies) reset.apply(moves);
            return new ResetPlan(moves);
        });
    }
}
