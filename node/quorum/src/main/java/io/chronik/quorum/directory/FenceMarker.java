package io.chronik.quorum.directory;

import io.chronik.host.config.HostPort;
import java.io.IOException;
import java.nio.file.Path;

/// The file `fenced` in a data directory. A node writes it when it learns that its cluster was recovered without it.
/// It keeps the node from starting even while the recovered cluster is unreachable, so that the old nodes cannot form a
/// majority again. Only its existence matters; the text is for the operator.
public final class FenceMarker {
    public static final String FILE_NAME = "fenced";

    private FenceMarker() {}

    /// Durably fences the directory, if it can be written, and returns the explanation.
    public static UnusableDataDirectory write(Path dataDir, HostPort recoveredNode) {
        String text = "The node at " + recoveredNode + " belongs to a later recovery of this cluster.\n"
                + "See docs/operations/disaster-recovery.md before you delete this file.\n";
        UnusableDataDirectory fenced = explanation(dataDir);
        try {
            NodeProperties.write(dataDir.resolve(FILE_NAME), text);
        } catch (IOException e) {
            fenced.addSuppressed(e);
        }
        return fenced;
    }

    /// @throws UnusableDataDirectory if the directory is fenced
    public static void check(Path dataDir) {
        if (NodeProperties.exists(dataDir.resolve(FILE_NAME))) throw explanation(dataDir);
    }

    private static UnusableDataDirectory explanation(Path dataDir) {
        return new UnusableDataDirectory(
                "data directory " + dataDir + " is fenced: its cluster was recovered from a lost"
                        + " majority without it (chronik cluster recover), so it can never rejoin. Its records are untouched."
                        + " Move it aside and start the node with an empty data directory; see"
                        + " docs/operations/disaster-recovery.md");
    }
}
