package io.chronik.bench.cases;

import io.chronik.bench.broker.BrokerCluster;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.load.Topics;
import io.chronik.bench.load.queue.JobProducer;
import io.chronik.bench.load.queue.ShareGroup;
import io.chronik.bench.load.queue.Workers;
import org.apache.kafka.common.internals.Topic;

/// Checks that the topic with the state of share groups stays bounded. Three nodes with default settings serve delayed
/// records, which cause a state write for almost every record.
public final class QueueSoak {
    public static final String NAME = "queue-soak";
    public static final String LARGEST_MB = "largestStateMb";

    /// The largest size in the second half of the run, divided by the largest in the first half.
    public static final String GROWTH = "stateGrowth";

    private static final int PARTITIONS = 8;
    private static final int WORKERS = 8;
    private static final int SAMPLE_SECONDS = 10;

    private QueueSoak() {}

    static Case.LifecycleRun lasting(int minutes) {
        return (recipe, work) -> {
            try (BrokerCluster cluster = BrokerCluster.start(recipe, work, Clusters.NODES)) {
                Clusters.awaitService(cluster);
                try (Topics topics = new Topics(cluster.target())) {
                    String topic = topics.createReplicated(PARTITIONS, Clusters.NODES, Clusters.TWO_IN_SYNC);
                    return soak(topics, ShareGroup.create(cluster.target(), topic, Queues.WITH_DELAY), minutes * 60);
                }
            }
        };
    }

    private static Measured soak(Topics topics, ShareGroup group, int seconds) {
        double[] largestMbByHalf = new double[2];
        long sent = 0;
        try (JobProducer producer = new JobProducer(group.target(), group.topic());
                Workers workers = new Workers(group, WORKERS, _ -> {})) {
            for (int elapsed = 0; elapsed < seconds; elapsed += SAMPLE_SECONDS) {
                sent += Queues.sendDelayed(producer, SAMPLE_SECONDS);
                double mb = topics.sizeBytes(Topic.SHARE_GROUP_STATE_TOPIC_NAME) / 1e6 / Clusters.NODES;
                int half = 2 * elapsed / seconds;
                largestMbByHalf[half] = Math.max(largestMbByHalf[half], mb);
            }
            workers.awaitAccepted(sent);
        }
        return Measured.of(Metric.SECONDS, seconds)
                .with(LARGEST_MB, Math.max(largestMbByHalf[0], largestMbByHalf[1]))
                .with(GROWTH, largestMbByHalf[1] / largestMbByHalf[0]);
    }
}
