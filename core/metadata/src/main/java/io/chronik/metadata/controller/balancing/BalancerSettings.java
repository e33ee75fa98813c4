package io.chronik.metadata.controller.balancing;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.Rebalance;
import io.chronik.metadata.config.EffectiveConfig;
import java.util.List;

/// The balancer's cluster-wide settings.
///
/// @param automatic whether a join or a filling disk starts a rebalance
/// @param throttleBytesPerSecond the rate of all moves together, with the operator's rate for the current work applied
/// @param diskPercent the usage at which replicas move off a disk
/// @param delayMs how long no node must have changed its state before automatic moves start
public record BalancerSettings(
        boolean automatic, long throttleBytesPerSecond, int maxMoves, int diskPercent, long delayMs) {
    public static final String ENABLE = "chronik.balancer.enable";
    private static final String THROTTLE = "chronik.balancer.throttle.bytes.per.second";
    private static final String MAX_MOVES = "chronik.balancer.max.moves";
    private static final String DISK_PERCENT = "chronik.balancer.disk.percent";
    private static final String DELAY = "chronik.balancer.delay.ms";

    public static final long MIN_THROTTLE_BYTES_PER_SECOND = 1_024;
    public static final List<String> NAMES = List.of(ENABLE, THROTTLE, MAX_MOVES, DISK_PERCENT, DELAY);

    /// `configs` are those of `image`.
    public static BalancerSettings of(ClusterImage image, EffectiveConfig configs) {
        long throttle = image.balancing().rebalance().throttleBytesPerSecond();
        return new BalancerSettings(
                MetadataVersions.finalized(image) >= MetadataVersions.BALANCING
                        && Boolean.parseBoolean(value(configs, ENABLE)),
                throttle == Rebalance.CONFIGURED_THROTTLE ? Long.parseLong(value(configs, THROTTLE)) : throttle,
                Integer.parseInt(value(configs, MAX_MOVES)),
                Integer.parseInt(value(configs, DISK_PERCENT)),
                Long.parseLong(value(configs, DELAY)));
    }

    private static String value(EffectiveConfig configs, String name) {
        return configs.nodeValue(name).orElseThrow().strip();
    }
}
