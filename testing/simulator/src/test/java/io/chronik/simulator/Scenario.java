package io.chronik.simulator;

import io.chronik.metadata.MetadataVersions;
import io.chronik.simulator.environment.Faults;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.features.Upgrade;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// What a seed has drawn. Each activity draws its own settings and actions from the same seed.
public record Scenario(Preset preset, long seed, Set<Feature> features) {
    /// Beside an absent node, most faults stop the producers, and with them the calendar.
    private static final int RARE = 4;

    public boolean hasAny(Feature... wanted) {
        for (Feature feature : wanted) if (features.contains(feature)) return true;
        return false;
    }

    /// The feature's random numbers after the one that has selected it.
    SeededRandom chance(Feature feature) {
        SeededRandom chance = feature.chance(seed);
        var _ = chance.percent(0);
        return chance;
    }

    /// When the faults end.
    public int faultsMs() {
        // A new replica needs a history to copy, and time to lead.
        if (hasAny(Feature.NEW_REPLICAS) && hasAny(Feature.COMPACTION) && !hasAny(Feature.RECOVERY)) return 3_500;
        return hasAny(Feature.RECOVERY)
                ? (int) chance(Feature.RECOVERY).between(600, preset.faultsMs) + (hasAny(Feature.TIERS) ? 1_000 : 0)
                : preset.faultsMs;
    }

    /// Half of these seeds have few faults, so that long chains of actions complete.
    Faults faults() {
        boolean hasLongChains = EnumSet.of(Preset.FREE, Preset.TIERED_RECOVERY, Preset.BACKUP, Preset.STANDBY)
                .contains(preset);
        boolean isMild = hasLongChains && new SeededRandom(seed, "rarity").percent(50);
        return Faults.of(
                new SeededRandom(seed, "faults"),
                isMild || hasAny(Feature.CALENDAR) ? RARE : 1,
                isMild ? RARE * RARE : 1);
    }

    /// The metadata version at the start. If it is empty, the controller chooses it, as in a new cluster.
    Optional<Short> version() {
        short oldest = features.stream()
                .map(Feature::oldestVersion)
                .max(Short::compare)
                .orElse(MetadataVersions.OPERATIONS);
        return switch (preset) {
            case FREE ->
                Optional.of(
                        hasAny(Feature.UPGRADE)
                                ? (short) chance(Feature.UPGRADE).between(oldest, Upgrade.NEWEST - 1)
                                : Upgrade.NEWEST);
            case BACKUP, STANDBY -> Optional.of(Upgrade.NEWEST);
            case COMBINED -> Optional.of(MetadataVersions.LONG_ABSENCES);
            default -> Optional.of(oldest).filter(_ -> oldest > MetadataVersions.OPERATIONS || hasAny(Feature.LINK));
        };
    }

    @Override
    public String toString() {
        return preset + " seed " + seed + " " + features;
    }
}
