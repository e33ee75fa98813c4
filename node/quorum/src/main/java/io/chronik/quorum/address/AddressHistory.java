package io.chronik.quorum.address;

import io.chronik.host.config.HostPort;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a data directory remembers about addresses.
///
/// @param own the internal address by which the cluster last knew this node; null if it was never recorded
/// @param former where the nodes were before this directory moved. The cluster that it was copied from may still run
///     there
public record AddressHistory(@Nullable HostPort own, List<NodeAddress> former) {
    public static final AddressHistory UNKNOWN = new AddressHistory(null, List.of());

    public AddressHistory {
        former = List.copyOf(former);
    }
}
