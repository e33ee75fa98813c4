package io.chronik.links.supervisor;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.Caller;
import io.chronik.api.client.Impersonation;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.links.MirrorTransitions;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.quorum.controller.ControllerRequest.Context;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.server.feature.ClusterContext;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// Commits what a supervisor decides, and writes it to the audit log under the link's name.
///
/// @param link the definition that the supervisor is working with
record LinkDecisions(ClusterContext cluster, Link link) {
    /// Blocks until the decision is applied on this node.
    ///
    /// @throws CancellationException if the link has changed meanwhile, or this node is no longer the controller
    <R> R decide(Function<Context, Decision<R>> decider) {
        if (Thread.currentThread().isInterrupted()) throw new CancellationException();
        var decided = ControllerDecision.<Optional<Decision<R>>>here(cluster.metadata(), context -> {
            if (!context.newest().links().link(link.name()).equals(Optional.of(link)))
                return Decision.none(Optional.empty());
            Decision<R> decision = decider.apply(context);
            return new Decision<>(decision.commands(), Optional.of(decision));
        });
        try {
            Decision<R> decision = decided.get().orElseThrow(CancellationException::new);
            decision.commands().stream().flatMap(LinkDecisions::changes).forEach(this::audit);
            return decision.reply();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RetriableException) throw new CancellationException();
            throw new IllegalStateException(Objects.requireNonNullElse(e.getCause(), e));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    /// The link's mirrors whose topics exist.
    List<Mirror> mirrors() {
        return MirrorTransitions.liveMirrors(cluster.metadata().image(), link.name());
    }

    /// Keyed by topic id: the number of partitions when all had begun.
    void commit(Function<Context, List<Command>> decider) {
        decide(context -> new Decision<>(decider.apply(context), true));
    }

    private void audit(AdminChange change) {
        Caller caller = new Caller(
                Impersonation.OF_NODE.principal(),
                InetAddress.getLoopbackAddress(),
                SecurityProtocol.PLAINTEXT,
                "",
                "ClusterLink");
        cluster.security().audit(caller, change.with("link", link.name())).join();
    }

    private static Stream<AdminChange> changes(Command command) {
        return switch (command) {
            case Command.CreateTopic create ->
                Stream.of(done("mirror topic created")
                        .with("topic", create.name())
                        .with("topicId", create.id()));
            case Command.AddPartitions add ->
                Stream.of(done("partitions added")
                        .with("topicId", add.topicId())
                        .with(
                                "partitions",
                                add.firstPartition() + add.partitions().size()));
            case Command.SetConfig set ->
                Stream.of(done("mirror topic configs changed")
                        .with("topic", set.resource().name())
                        .with("set", set.set())
                        .with("removed", set.removed()));
            case LinkCommand.SetMirror(Mirror mirror)
            when mirror.state() instanceof MirrorState.Promoted promoted ->
                Stream.of(done("mirror topic promoted")
                        .with("topic", mirror.topic())
                        .with("forced", promoted.forced()));
            case SecurityCommand.AddAcls add -> add.acls().stream().map(acl -> acl("ACL created", acl));
            case SecurityCommand.RemoveAcls remove -> remove.acls().stream().map(acl -> acl("ACL deleted", acl));
            case SecurityCommand.SetMembers set ->
                Stream.of(done("user group changed")
                        .with("group", set.group())
                        .with("added", set.added())
                        .with("removed", set.removed()));
            case SecurityCommand.SetRevocation set ->
                Stream.of(done("revocation copied")
                        .with("user", set.user())
                        .with("blocked", set.revocation().isBlocked()));
            case SecurityCommand.SetQuotas set ->
                Stream.of(done("quotas changed")
                        .with("entity", set.entity().entries())
                        .with("set", set.set())
                        .with("removed", set.removed()));
            default -> Stream.empty();
        };
    }

    private static AdminChange acl(String what, AclBinding acl) {
        return done(what)
                .with("permission", acl.entry().permissionType())
                .with("principal", acl.entry().principal())
                .with("host", acl.entry().host())
                .with("operation", acl.entry().operation())
                .with("on", acl.pattern().resourceType())
                .with("pattern", acl.pattern().patternType())
                .with("name", acl.pattern().name());
    }

    private static AdminChange done(String what) {
        return AdminChange.of(what, (short) 0);
    }
}
