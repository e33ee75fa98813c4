package io.chronik.metadata;

import java.util.function.ToIntFunction;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/// Which commands a release knows: a *level* goes up by one when a release adds a command, or a version of one, or
/// something else that all nodes must know. The cluster is at one level, the feature [#FEATURE], until an operator
/// raises it (UpdateFeatures): then every node has to know what the new level brings, and nothing of it is written
/// before. So nodes can be replaced one after the other by those of a newer release, and back, as long as the level
/// is not raised.
///
/// `levelOf` tells from which level on a command is known, as it is written.
public record MetadataVersions(Supported supported, ToIntFunction<Command> requiredVersion) {
    public static final String FEATURE = "chronik.metadata.version";

    /// In force in a cluster that never raised it.
    public static final short FIRST = 1;

    /// It brings no command, but logs that know which transactions are open in them. A node without it would take
    /// their records for committed.
    public static final short TRANSACTIONS = 2;

    /// Credentials, ACLs, delegation tokens and quotas.
    public static final short SECURITY = 3;

    public static final MetadataVersions OF_THIS_RELEASE =
            new MetadataVersions(new Supported(FIRST, SECURITY), CommandFormat::level);

    /// The levels that a node can be at.
    public record Supported(short oldest, short newest) {
        public static final Supported FIRST_ONLY = new Supported(FIRST, FIRST);

        public boolean contains(short level) {
            return level >= oldest && level <= newest;
        }

        @Override
        public String toString() {
            return oldest == newest ? "version " + oldest : "versions " + oldest + " to " + newest;
        }
    }

    public static short finalized(ClusterImage image) {
        return image.features().getOrDefault(FEATURE, FIRST);
    }

    /// @throws UnsupportedVersionException when some node of the cluster may not know `command`
    public void check(Command command, ClusterImage image) {
        short inForce = finalized(image);
        int needed = requiredVersion.applyAsInt(command);
        if (needed <= inForce) return;
        throw new UnsupportedVersionException(
                command.getClass().getSimpleName() + " needs metadata version " + needed + " ("
                        + FEATURE + "); the cluster is at version " + inForce
                        + ". When all nodes run this release, upgrade the metadata version: kafka-features"
                        + " --bootstrap-server HOST:PORT upgrade --feature " + FEATURE + "=" + needed);
    }
}
