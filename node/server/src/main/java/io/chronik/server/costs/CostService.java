package io.chronik.server.costs;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.cost.Cost;
import io.chronik.protocol.cost.CostRequest;
import io.chronik.protocol.cost.Costs;
import io.chronik.protocol.cost.Proposal;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.CostSource;
import io.chronik.server.feature.CostSource.TopicUser;
import io.chronik.server.trash.NodeTrash;
import io.chronik.server.trash.UndoOutlook;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.resource.ResourceType;

/// Serves a [CostRequest]: finds the records at stake, has their leaders count them, and adds what the features know.
/// Stateless.
public record CostService(ClusterContext cluster, NodeTrash trash) implements ExtensionService<CostRequest, Costs> {
    private static final Extension<Survey, Survey.Response> SURVEY =
            new Extension<>(Tags.PEER_COSTS, "the cost of a change", Survey.class, Survey.Response.class);

    private static final int PATIENCE_MS = 20_000;

    /// A deletion may be the remedy for a cluster in trouble, and needs only the ends of logs.
    private static final int DELETION_PATIENCE_MS = 2_000;

    private static final int TRANSIT_MS = 1_000;

    @Override
    public Extension<CostRequest, Costs> extension() {
        return CostRequest.extension();
    }

    /// The response leaves out what the client may not know.
    @Override
    public void authorize(CostRequest request, ClientPermissions permissions) {}

    @Override
    public Costs handle(CostRequest request, ClientPermissions permissions) {
        List<Proposal> proposals = request.proposals().stream()
                .filter(proposal -> permissions.isAllowed(needed(proposal)))
                .toList();
        CostSource.Proposed change = proposed(proposals, cluster.metadata().image());
        List<Cost> costs = UnknownResets.in(change);
        try {
            Questions asking = new Questions(
                    change, defaults(proposals), cluster.replicas().holds());
            List<Question> questions = asking.all();
            costs.addAll(asking.ofRestores());
            if (!questions.isEmpty()) costs.addAll(ofRecords(change, questions, permissions));
            cluster.costSources().forEach(source -> costs.addAll(source.costs(change, permissions)));
        } catch (IllegalArgumentException e) {
            throw new InvalidRequestException("The change has an invalid value: " + e.getMessage(), e);
        }
        if (proposals.size() < request.proposals().size())
            costs.add(new Cost(Cost.Kind.DOUBT, "", "cannot tell the cost of a change to what you may not describe"));
        return new Costs(costs.stream().distinct().toList());
    }

    /// Other changes depend so little on a node's file that the others are not asked.
    private IntFunction<Optional<Map<String, String>>> defaults(List<Proposal> proposals) {
        if (proposals.stream()
                .noneMatch(each -> each instanceof Proposal.Configure || each instanceof Proposal.Restore)) {
            var own = Optional.of(Questions.defaultsIn(cluster.node().config()));
            return _ -> own;
        }
        Map<Integer, Survey.Response> responses = call(DELETION_PATIENCE_MS, 1)
                .sendToAll(cluster, new Survey(List.of(), Set.of(), DELETION_PATIENCE_MS), this::local)
                .byNode();
        return nodeId -> Optional.ofNullable(responses.get(nodeId)).map(Survey.Response::defaults);
    }

    /// The permission to make a change implies it.
    private static ResourcePermission needed(Proposal proposal) {
        return switch (proposal) {
            case Proposal.Configure configure ->
                switch (configure.type()) {
                    case TOPIC ->
                        Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE_CONFIGS)
                                .on(configure.name());
                    case GROUP ->
                        Permission.of(ResourceType.GROUP, AclOperation.DESCRIBE_CONFIGS)
                                .on(configure.name());
                    case BROKER, BROKER_LOGGER, CLIENT_METRICS, UNKNOWN ->
                        Permission.ofCluster(AclOperation.DESCRIBE_CONFIGS).onCluster();
                };
            case Proposal.Restore restore -> needed(restore.settings());
            case Proposal.AddPartitions _, Proposal.Trim _, Proposal.DeleteTopic _ ->
                Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE)
                        .on(topicOf(proposal).orElseThrow());
            case Proposal.DeleteGroup(String group) ->
                Permission.of(ResourceType.GROUP, AclOperation.DESCRIBE).on(group);
            case Proposal.DeleteOffsets(String group, var _) ->
                Permission.of(ResourceType.GROUP, AclOperation.DESCRIBE).on(group);
            case Proposal.OfAccess _ ->
                Permission.ofCluster(AclOperation.DESCRIBE).onCluster();
        };
    }

    private static Optional<String> topicOf(Proposal proposal) {
        return switch (proposal) {
            case Proposal.Configure configure ->
                Optional.of(configure.name()).filter(_ -> configure.type() == ConfigResource.Type.TOPIC);
            case Proposal.AddPartitions(String topic) -> Optional.of(topic);
            case Proposal.Trim trim -> Optional.of(trim.topic());
            case Proposal.DeleteTopic deletion -> Optional.of(deletion.topic());
            case Proposal.Restore _, Proposal.DeleteGroup _, Proposal.DeleteOffsets _, Proposal.OfAccess _ ->
                Optional.empty();
        };
    }

    private static CostSource.Proposed proposed(List<Proposal> proposals, ClusterImage before) {
        ClusterImage after = before;
        for (Proposal proposal : proposals)
            if (proposal instanceof Proposal.Configure change)
                after = after.apply(
                        new Command.SetConfig(change.resource(), new TreeMap<>(change.set()), change.reset()));
        return new CostSource.Proposed(proposals, before, after);
    }

    private List<Cost> ofRecords(CostSource.Proposed change, List<Question> questions, ClientPermissions permissions) {
        Set<String> named = change.proposals().stream()
                .flatMap(proposal -> topicOf(proposal).stream())
                .collect(Collectors.toSet());
        List<String> trashed = questions.stream()
                .filter(question -> question instanceof Question.Deleted deleted && !deleted.purges())
                .flatMap(question -> question.topics().stream())
                .toList();
        CompletableFuture<UndoOutlook> undo = trash.outlook(trashed);
        boolean onlyDeletes = questions.stream().allMatch(Question.Deleted.class::isInstance);
        Survey survey = new Survey(questions, named, onlyDeletes ? DELETION_PATIENCE_MS : PATIENCE_MS);
        PeerCall.Responses<Survey.Response> asked =
                call(survey.patienceMs(), onlyDeletes ? 1 : 0).sendToAll(cluster, survey, this::local);
        Collection<Survey.Response> responses = asked.byNode().values();
        List<Cost> costs =
                new SurveyCosts(change.before(), named, responses, undo.join(), permissions).costs(questions);
        undo.join().doubt().ifPresent(doubt -> costs.add(new Cost(Cost.Kind.DOUBT, "", doubt)));
        boolean hasAllUsers = responses.stream().allMatch(Survey.Response::hasAllUsers);
        // A fenced node has no clients, and coordinates no groups.
        boolean isNodeSilent = asked.missingNodes().stream()
                .anyMatch(id ->
                        change.before().node(id).filter(node -> !node.fenced()).isPresent());
        boolean areGroupsOffline = change.before().topic(Topic.GROUP_METADATA_TOPIC_NAME).stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.leader() < 0);
        if (isNodeSilent || !hasAllUsers || areGroupsOffline) costs.addAll(ofUnknownUsers(questions));
        return costs;
    }

    private static List<Cost> ofUnknownUsers(List<Question> questions) {
        List<Cost> costs = new ArrayList<>(List.of(new Cost(
                Cost.Kind.DOUBT,
                "",
                "cannot tell all that the change affects, because a node is down, busy, or of an older release")));
        questions.stream()
                .filter(Question.Deleted.class::isInstance)
                .flatMap(question -> question.topics().stream())
                .filter(TopicUser::isNamedByStreams)
                .forEach(topic -> costs.add(
                        new Cost(Cost.Kind.STATE_LOSS, topic, "may have the state of a Kafka Streams application")));
        return costs;
    }

    public void respondToPeer(ClientRequest request) {
        call(0, 0).respond(request, this::local);
    }

    private Survey.Response local(Survey survey) {
        return new LocalSurvey(cluster, survey).run();
    }

    private static PeerCall<Survey, Survey.Response> call(int patienceMs, int slot) {
        return new PeerCall<>(SURVEY, PeerNetwork.Purpose.COSTS, patienceMs + TRANSIT_MS, slot);
    }

    @Override
    public List<AdminChange> changes(CostRequest request, short errorCode) {
        return List.of();
    }
}
