package io.chronik.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.metadata.controller.recovery.RecoveredPartition;
import io.chronik.simulator.backups.BackupCase;
import io.chronik.simulator.links.FailoverCase;
import io.chronik.simulator.links.SimulatedLink;
import io.chronik.simulator.tiers.Situation;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs the seeds of each [Preset]. `-Dsim.scale` multiplies their number.
@Tag("simulation")
class SimulationTest {
    @ParameterizedTest
    @EnumSource
    void everySeedKeepsTheGuarantees(Preset preset) {
        double scale = Double.parseDouble(System.getProperty("sim.scale", "1"));

        Seeds seeds = Seeds.run(preset, 0, (int) (scale * preset.seedCount));

        assertThat(seeds.failures).isEmpty();
        assumeTrue(scale >= 1, "too few seeds to reach all cases");
        assertThat(seeds.reached).containsAll(expectedOf(preset));
    }

    private static List<Enum<?>> expectedOf(Preset preset) {
        return switch (preset) {
            case FREE -> List.copyOf(EnumSet.range(Milestone.OFFSET_COMMITTED, Milestone.UNDELETED));
            case CLUSTER -> List.of(Milestone.OFFSET_COMMITTED, Milestone.TRANSACTION_COMMITTED);
            case QUEUE -> List.of(io.chronik.simulator.queues.model.Situation.values());
            case TIERS -> List.of(Situation.values());
            case COMBINED, COMBINED_ABSENCE -> List.of(Milestone.UNDELETED, Milestone.JOBS_EXPIRED);
            case ABSENCE -> List.of(Milestone.ABSENT_FOR_A_MONTH, Milestone.OFFSETS_EXPIRED, Milestone.VOLUME_AWAITED);
            case LINK -> List.of(SimulatedLink.Outcome.values());
            case BALANCING -> List.of(Milestone.MOVED_UNDER_FAULTS);
            case TRASH -> List.of(Milestone.UNDELETED, Milestone.PURGED, Milestone.MARKER_MISSED_IN_TRASH);
            case UNCLEAN -> List.of(Milestone.UNCLEAN_ELECTION);
            case SPACE -> List.of(Milestone.DISK_FULL, Milestone.LESSER_YIELDED, Milestone.HELD_YIELDED);
            case STANDBY -> List.of(FailoverCase.values());
            case BACKUP -> List.of(BackupCase.values());
            case RECOVERY ->
                List.of(
                        RecoveredPartition.Status.IN_SYNC,
                        RecoveredPartition.Status.BEHIND,
                        RecoveredPartition.Status.NO_REPLICA,
                        Milestone.RECOVERY_ENDED_TRANSACTION);
            case TIERED_RECOVERY ->
                List.of(RecoveredPartition.Status.FROM_STORE, Milestone.RECOVERED_WITH_A_DELETED_MANIFEST);
        };
    }

    @ParameterizedTest(name = "{3}")
    @CsvFileSource(resources = "/failed-seeds.csv")
    void aSeedThatOnceFailedPasses(String preset, long seed, String caps, String shown) {
        assertThatNoException().as(shown).isThrownBy(() -> {
            if (caps.equals("normal")) Simulation.run(preset, seed);
            else ShrunkCaps.run(seed, _ -> Simulation.run(preset, seed));
        });
    }
}
