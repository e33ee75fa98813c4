package io.chronik.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The first seeds of each preset, for `./check`. [SimulationTest] runs many more.
@Tag("essential")
class SomeSeedsTest {
    @ParameterizedTest
    @EnumSource
    void ofEachPreset(Preset preset) {
        assertThat(Seeds.run(preset, 0, preset == Preset.FREE ? 8 : 1).failures).isEmpty();
    }

    @Test
    void ofHandOvers() {
        assertThatNoException().isThrownBy(() -> ShrunkCaps.run(0, HandOverSimulation::run));
    }
}
