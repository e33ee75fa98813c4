package io.chronik.links.fetch;

import io.chronik.links.mirror.MirrorFailure;
import io.chronik.links.secret.LinkCredentials;
import io.chronik.links.source.SourceConfig;
import io.chronik.links.verify.RecordCheck;
import io.chronik.metadata.link.Link;
import io.chronik.server.feature.ClusterContext;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;

/// Runs the comparisons that a link's [TombstoneWatch]es ask for, one at a time, on virtual threads. Owned by the
/// link's
/// thread.
final class MirrorComparisons {
    private final ClusterContext cluster;
    private final String link;
    private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

    MirrorComparisons(ClusterContext cluster, String link) {
        this.cluster = cluster;
        this.link = link;
    }

    /// Fails if a side cannot be read, or once the result is no longer wanted.
    CompletableFuture<Optional<MirrorFailure>> start(TopicPartition partition, BooleanSupplier isWanted) {
        var result = last.handleAsync((_, _) -> compare(partition, isWanted), Thread::startVirtualThread);
        last = result;
        return result;
    }

    private Optional<MirrorFailure> compare(TopicPartition partition, BooleanSupplier isWanted) {
        Runnable checkWanted = () -> {
            if (!isWanted.getAsBoolean()) throw new CancellationException();
        };
        checkWanted.run();
        Link current = cluster.metadata().image().links().link(link).orElseThrow(CancellationException::new);
        SourceConfig config = new LinkCredentials(cluster).configOf(current.source());
        return new RecordCheck(cluster.client())
                .difference(config, partition, checkWanted)
                .map(first -> MirrorFailure.tombstoneExpired(first.offset(), first.reason()));
    }
}
