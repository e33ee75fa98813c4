package io.chronik.metadata;

import io.chronik.metadata.tier.ClusterRestore;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.StoreClaim;
import io.chronik.metadata.tier.TopicOrigin;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// A sample of each [TierCommand].
final class SampleTiers {
    private static final Uuid TOPIC = new Uuid(70, 1);

    private SampleTiers() {}

    static List<Command> all() {
        RemoteLog tiered = new RemoteLog(
                3,
                RemoteLog.Mode.TIERED,
                10,
                900,
                2,
                4096,
                1_700_000_000_000L,
                Optional.of(new ObjectAddress("s3://old/prefix", "topics/a/0/b.manifest")),
                List.of(new RemoteLog.OpenTransaction(7, (short) 1, 880)),
                true,
                false,
                1_700_000_001_000L);
        return List.of(
                new TierCommand.SetStoreClaim(new StoreClaim("s3://bucket/prefix", 4, new Uuid(1, 2), new Uuid(3, 4))),
                new TierCommand.SetRemoteLog(TOPIC, 0, tiered),
                new TierCommand.SetRemoteLog(TOPIC, 1, RemoteLog.NONE),
                new TierCommand.SetClusterRestore(new ClusterRestore(
                        "s3://old/prefix", "backups/a.point", "old", 5, 9, true, false, List.of("A note."))),
                new TierCommand.SetTopicOrigin(
                        TOPIC,
                        new TopicOrigin(
                                "s3://old/prefix",
                                "orders",
                                6,
                                9,
                                List.of(new TopicOrigin.Range(10, 900, 5, tiered.open())),
                                List.of("A note."))),
                new TierCommand.SetTopicOrigin(
                        TOPIC,
                        new TopicOrigin(
                                "", "orders", 6, 9, List.of(), List.of(), Optional.of(List.of(new Uuid(5, 6))))));
    }
}
