package io.chronik.quorum.directory;

import io.chronik.log.disk.CheckpointFile;
import io.chronik.quorum.address.NodeAddress;
import java.io.IOException;
import java.util.List;

/// The internal addresses of the other nodes, for a start that cannot read them from the metadata log. The node that
/// began a cluster alone has none in its configuration.
public record KnownPeers(CheckpointFile file) {
    /// Empty if the file is missing or damaged.
    public List<NodeAddress> read() {
        try {
            return file.read().orElse(List.of()).stream()
                    .map(NodeAddress::parse)
                    .toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    public void update(List<NodeAddress> peers) throws IOException {
        if (!peers.equals(read()))
            file.write(peers.stream().map(NodeAddress::toString).toList(), CheckpointFile.Sync.LATER);
    }
}
