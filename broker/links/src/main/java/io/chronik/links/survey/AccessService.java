package io.chronik.links.survey;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.base.Tags;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.codec.CommandCodec;
import io.chronik.metadata.codec.MalformedCommand;
import io.chronik.metadata.controller.links.SourceAccess;
import io.chronik.metadata.link.AccessEntry;
import io.chronik.metadata.link.AccessOrigin;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.SharedAccess;
import io.chronik.metadata.security.Revocation;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.feature.ClusterContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;

/// Tells another cluster's link what users may do here, in one response and with the origin of each entry. It needs the
/// permissions of DescribeAcls, and for the quotas those of DescribeClientQuotas.
public record AccessService(ClusterContext cluster)
        implements ExtensionService<AccessService.DescribeAccess, AccessService.Access> {
    static final Extension<DescribeAccess, Access> EXTENSION =
            new Extension<>(Tags.LINK_ACCESS, "the origins of ACLs", DescribeAccess.class, Access.class);

    /// @param clusterId of the cluster that asks
    public record DescribeAccess(String clusterId) {}

    /// A [SourceAccess]. The lists have commands, as in the metadata log.
    public record Access(boolean hasAcls, boolean hasQuotas, List<String> entries, List<String> handover) {
        static Access of(SourceAccess access) {
            Map<AccessEntry, AccessOrigin> origins = new HashMap<>();
            access.entries().forEach((entry, origin) -> origins.put(entry, AccessOrigin.copiedFrom(origin)));
            List<Command> entries = new ArrayList<>(LinkCommand.TrackAccess.of("", origins));
            access.revocations().forEach((user, one) -> entries.add(new SecurityCommand.SetRevocation(user, one)));
            List<Command> handover = new ArrayList<>();
            access.handover().ifPresent(shared -> {
                handover.add(new LinkCommand.SetAccessTerm("", shared.term()));
                handover.addAll(LinkCommand.TrackAccess.of("", shared.entries()));
            });
            return new Access(
                    access.parts().contains(Link.Synced.ACLS),
                    access.parts().contains(Link.Synced.QUOTAS),
                    encode(entries),
                    encode(handover));
        }

        private static List<String> encode(List<Command> commands) {
            return commands.stream()
                    .map(command -> new String(CommandCodec.encode(command), StandardCharsets.UTF_8))
                    .toList();
        }

        /// @throws MalformedCommand if the source has sent what this release does not know
        SourceAccess decode() {
            Map<String, Revocation> revocations = new HashMap<>();
            Map<AccessEntry, String> origins = new HashMap<>();
            decode(entries, revocations).entries().forEach((entry, origin) -> origins.put(entry, origin.clusterId()));
            return new SourceAccess(
                    parts(hasAcls, hasQuotas),
                    origins,
                    revocations,
                    handover.isEmpty() ? Optional.empty() : Optional.of(decode(handover, revocations)));
        }

        private static SharedAccess decode(List<String> commands, Map<String, Revocation> revocations) {
            SharedAccess shared = SharedAccess.NONE;
            for (String text : commands) {
                switch (CommandCodec.decode(text.getBytes(StandardCharsets.UTF_8))) {
                    case LinkCommand.TrackAccess some -> shared = shared.with(some.entries(), some.origin());
                    case LinkCommand.SetAccessTerm set -> shared = shared.with(set.term());
                    case SecurityCommand.SetRevocation set -> revocations.put(set.user(), set.revocation());
                    default -> throw new MalformedCommand("a command of another kind");
                }
            }
            return shared;
        }
    }

    static Set<Link.Synced> parts(boolean hasAcls, boolean hasQuotas) {
        Set<Link.Synced> parts = EnumSet.noneOf(Link.Synced.class);
        if (hasAcls) parts.add(Link.Synced.ACLS);
        if (hasQuotas) parts.add(Link.Synced.QUOTAS);
        return parts;
    }

    @Override
    public Extension<DescribeAccess, Access> extension() {
        return EXTENSION;
    }

    @Override
    public void authorize(DescribeAccess request, ClientPermissions permissions) {
        ExtensionService.require(
                permissions, Permission.ofCluster(AclOperation.DESCRIBE).onCluster());
    }

    /// Without authorization, a cluster says nothing about the ACLs that it had.
    @Override
    public Access handle(DescribeAccess request, ClientPermissions permissions) {
        Set<Link.Synced> parts = parts(
                cluster.security().isAuthorizationEnabled(),
                permissions.isAllowed(
                        Permission.ofCluster(AclOperation.DESCRIBE_CONFIGS).onCluster()));
        return Access.of(SourceAccess.of(
                cluster.metadata().image(), cluster.metadata().clusterId(), request.clusterId(), parts));
    }

    @Override
    public List<AdminChange> changes(DescribeAccess request, short errorCode) {
        return List.of();
    }
}
