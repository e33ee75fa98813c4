package io.chronik.metadata;

import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.StoreClaim;
import io.chronik.metadata.tier.TiersImage;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;

/// Changes to what the metadata knows about the object store. All require [MetadataVersions#TIERS].
public sealed interface TierCommand extends Command {
    /// Replaces a partition's remote log. A restore sets it before it creates the topic, so that no replica leads
    /// without it.
    record SetRemoteLog(Uuid topicId, int partition, RemoteLog log) implements TierCommand {}

    record SetStoreClaim(StoreClaim claim) implements TierCommand {}

    default TiersImage applyTo(TiersImage image) {
        return switch (this) {
            case SetRemoteLog set -> image.with(set.topicId, set.partition, set.log);
            case SetStoreClaim(StoreClaim claim) -> image.with(claim);
        };
    }

    /// Emits the commands that rebuild `image`, in an order that depends only on its content.
    static void snapshot(TiersImage image, Consumer<Command> out) {
        image.claim().ifPresent(claim -> out.accept(new SetStoreClaim(claim)));
        new TreeMap<>(image.logs())
                .forEach((topicId, logs) -> new TreeMap<>(logs)
                        .forEach((partition, log) -> out.accept(new SetRemoteLog(topicId, partition, log))));
    }
}
