package io.chronik.cli.security.acl;

import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.LinkState;
import io.chronik.admin.link.LinkSummary;
import io.chronik.admin.link.Synced;
import io.chronik.commands.client.ConnectionOptions;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.ExtensionClient;
import java.util.List;
import java.util.stream.Collectors;

/// Warns that a cluster link undoes the removal of an ACL.
public final class LinkedAcls {
    private LinkedAcls() {}

    /// A sentence for each link that copies ACLs. Call it before the removal, which may end the caller's own access.
    public static List<String> notes(ConnectionOptions connection) {
        try (LinkClient links = new LinkClient(connection.clientProperties())) {
            return links.list().stream()
                    .filter(link -> link.synced().contains(Synced.ACLS) && link.state() != LinkState.PROMOTED)
                    .map(link -> "the link " + link.name() + " will add a removed ACL again if " + link.source()
                            + " has it; remove it there too, or run `chronik link alter " + link.name() + " --sync "
                            + withoutAcls(link) + "` first")
                    .toList();
        } catch (Failure e) {
            return ExtensionClient.isUnsupported(e)
                    ? List.of()
                    : List.of("cannot tell whether a link will add a removed ACL again: " + e.getMessage());
        }
    }

    private static String withoutAcls(LinkSummary link) {
        String others = link.synced().stream()
                .filter(each -> each != Synced.ACLS)
                .map(Synced::toString)
                .collect(Collectors.joining(","));
        return others.isEmpty() ? "none" : others;
    }
}
