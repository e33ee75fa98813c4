package io.chronik.server.recovery;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.metadata.recovery.Loss;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.scrub.LostRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/// Lists the events that may have lost records. It needs DESCRIBE on the cluster, and leaves out the topics that the
/// caller may not describe.
record LossService(Supplier<ClusterImage> image) implements ExtensionService<LostRecords.Request, LostRecords> {
    private static final String SKIPS_IDS = "New schemas skip the ids that may have been lost.";

    @Override
    public Extension<LostRecords.Request, LostRecords> extension() {
        return LostRecords.EXTENSION;
    }

    @Override
    public void authorize(LostRecords.Request request, ClientPermissions permissions) {
        ExtensionService.require(
                permissions, Permission.ofCluster(AclOperation.DESCRIBE).onCluster());
    }

    @Override
    public LostRecords handle(LostRecords.Request request, ClientPermissions permissions) {
        ClusterImage now = image.get();
        Permission describe = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);
        List<LostRecords.Event> events = new ArrayList<>();
        for (Loss loss : LostHistory.all(now)) {
            Optional<String> topic = now.topic(loss.topicId()).map(TopicImage::name);
            boolean isShown = loss.isOfCluster()
                    || topic.filter(name -> permissions.isAllowed(describe.on(name)))
                            .isPresent();
            if (isShown && loss.timeMs() >= request.sinceMs())
                events.add(new LostRecords.Event(
                        loss.timeMs(),
                        loss.cause().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                        topic,
                        topic.map(_ -> loss.partition()),
                        effectOf(loss, topic.equals(Optional.of(InternalTopics.SCHEMAS)))));
        }
        return new LostRecords(events);
    }

    private static String effectOf(Loss loss, boolean isOfRegistry) {
        return switch (loss.cause()) {
            case RESTORE -> "Groups and queues went back to the backup's end. " + SKIPS_IDS;
            case RECOVERY -> "Groups and queues went back to the survivors' end. " + SKIPS_IDS;
            case FORCED_PROMOTION -> "Records that were not mirrored stay at the source. " + SKIPS_IDS;
            case PROMOTION, COPY -> SKIPS_IDS;
            case UNCLEAN_ELECTION ->
                (loss.isUnreported()
                                ? "The new leader has not yet reported where its log ends. "
                                : "Offsets from " + loss.toOffset() + " on were given to new records. ")
                        + (isOfRegistry ? SKIPS_IDS : "Whatever had read further goes on from there.");
            case SKIP ->
                "Damaged records from offset " + loss.fromOffset() + " to " + (loss.toOffset() - 1) + " were given up. "
                        + (isOfRegistry ? SKIPS_IDS : "Indexes and Parquet copies drop them.");
        };
    }

    @Override
    public List<AdminChange> changes(LostRecords.Request request, short errorCode) {
        return List.of();
    }
}
