package io.chronik.host.config;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Locale;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/// A node's part in bootstrapping a cluster from `controller.quorum.bootstrap.servers` (KIP-853,
/// `docs/design/membership.md`).
///
/// @param listId the same number on all nodes that have the same list
/// @param ownAddress this node's entry in the list, where the configuration alone shows that it has one
public record DynamicQuorum(Role role, int listId, @Nullable HostPort ownAddress) {
    /// The candidacy of a node that never bootstraps a cluster.
    public static final int NO_CANDIDATE = 0;
    /// The candidacy of a node that bootstraps from a static voter list. It is the default of the field on the
    /// wire.
    public static final int OTHER_RULE = Integer.MIN_VALUE;

    public static final DynamicQuorum UNUSED = new DynamicQuorum(Role.UNUSED, OTHER_RULE, null);

    public enum Role {
        /// The node is alone, or has `controller.quorum.voters`.
        UNUSED,
        /// It only joins.
        JOINER,
        /// It may bootstrap the cluster if it is one of the listed nodes.
        CANDIDATE,
        /// It may bootstrap the cluster even if it is not listed, unless a listed node can.
        STANDALONE
    }

    /// The value that this node reports to other nodes during cluster discovery.
    public int candidacy() {
        return role == Role.JOINER ? NO_CANDIDATE : listId;
    }

    /// Independent of order and case. Odd, so it is neither of the two constants.
    public static int listId(Collection<HostPort> list) {
        CRC32 checksum = new CRC32();
        list.stream()
                .map(address -> address.toString().toLowerCase(Locale.ROOT) + ",")
                .sorted()
                .forEach(address -> checksum.update(address.getBytes(StandardCharsets.UTF_8)));
        return (int) checksum.getValue() | 1;
    }
}
