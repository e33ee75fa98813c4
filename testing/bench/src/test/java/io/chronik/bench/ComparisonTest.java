package io.chronik.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.bench.Comparison.Plan;
import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.Cases;
import io.chronik.bench.cases.Volumes;
import io.chronik.bench.load.app.Workload;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    private static final ApplicationOptions APPLICATIONS = new ApplicationOptions(null, 40);

    @Test
    void everySecondRoundGoesTheOtherWay() {
        List<String> brokers = List.of("a", "b", "c");

        assertThat(Plan.order(brokers, 0)).containsExactly("a", "b", "c");
        assertThat(Plan.order(brokers, 1)).containsExactly("c", "b", "a");
        assertThat(Plan.order(brokers, 2)).containsExactly("a", "b", "c");
    }

    @Test
    void faultsOfAllRoundsMakeTheNumber() {
        Plan plan = new Plan(5, 2, 7, 3, 1, APPLICATIONS);
        Case.Series series = new Case.Series("s", List.of(), (recipe, work, times, seen) -> {});

        assertThat(plan.rounds(series)).isEqualTo(2);
        assertThat(plan.times(series, Cases.CHRONIK, 0) + plan.times(series, Cases.CHRONIK, 1))
                .isEqualTo(7);
        assertThat(plan.times(series, Cases.KAFKA, 0) + plan.times(series, Cases.KAFKA, 1))
                .isEqualTo(3);
        assertThat(new Plan(1, 2, 7, 3, 1, APPLICATIONS).times(series, Cases.CHRONIK, 0))
                .isEqualTo(7);
    }

    @Test
    void onlyAColdBrokerGetsTheWholeWarmUp() {
        Case.App app = new Case.App("a", List.of(), Workload.fullSpeed(16).withReplicas(3));

        assertThat(APPLICATIONS.coldWarmUpSeconds(app)).isEqualTo(120);
        assertThat(APPLICATIONS.run(app, true).warmUp().maxSeconds()).isEqualTo(24);
        assertThat(APPLICATIONS.run(app, false).warmUp().maxSeconds()).isEqualTo(2);
    }

    @Test
    void kafkaRunsLessOftenOnlyWhereItIsAReference() {
        Plan plan = new Plan(5, 2, 7, 3, 1, APPLICATIONS);
        List<String> both = List.of(Cases.CHRONIK, Cases.KAFKA);

        assertThat(plan.taking(named(Volumes.FULL_16), both, 0)).isEqualTo(both);
        assertThat(plan.taking(named(Volumes.FULL_16), both, 1)).containsExactly(Cases.CHRONIK);
        assertThat(plan.taking(named(Volumes.FULL_1), both, 4)).isEqualTo(both);
    }

    private static Case named(String name) {
        return Cases.all().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aWarmUpEndsWhenTheRateNoLongerRises() {
        Plateau plateau = new Plateau();

        assertThat(List.of(100.0, 150.0, 152.0, 170.0, 165.0, 171.0).stream()
                        .map(plateau::isReachedWith)
                        .toList())
                .containsExactly(false, false, false, false, false, true);
    }
}
