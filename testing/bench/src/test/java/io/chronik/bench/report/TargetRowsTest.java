package io.chronik.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.Cases;
import io.chronik.bench.report.TargetRow.Against;
import java.util.List;
import org.junit.jupiter.api.Test;

class TargetRowsTest {
    private static List<String> brokersOf(String caseName) {
        return Cases.all().stream()
                .filter(each -> each.name().equals(caseName))
                .map(Case::brokers)
                .findFirst()
                .orElse(List.of());
    }

    @Test
    void everyRowHasACaseThatMeasuresIt() {
        assertThat(TargetRows.all())
                .allSatisfy(bar -> assertThat(brokersOf(bar.caseName())).contains(Cases.CHRONIK));
    }

    @Test
    void everyComparisonHasItsBroker() {
        assertThat(TargetRows.all()).allSatisfy(bar -> {
            switch (bar.against()) {
                case Against.Broker(String name) ->
                    assertThat(brokersOf(bar.caseName())).contains(name);
                case Against.WritesAboveKafka() ->
                    assertThat(brokersOf(bar.caseName())).contains(Cases.KAFKA);
                case Against.OtherCase(String name) ->
                    assertThat(brokersOf(name)).contains(Cases.CHRONIK);
                case Against.Nothing(), Against.OwnFigure _, Against.Limit _ ->
                    assertThat(bar.title()).isNotEmpty();
            }
        });
    }

    @Test
    void everyCaseHasARow() {
        assertThat(TargetRows.all())
                .extracting(TargetRow::caseName)
                .containsAll(Cases.all().stream().map(Case::name).toList());
    }

    @Test
    void noTwoRowsSayTheSame() {
        assertThat(TargetRows.all())
                .extracting(bar -> bar.title() + bar.against())
                .doesNotHaveDuplicates();
    }

    @Test
    void oneIsNotCountedAsMany() {
        assertThat(TargetRows.all())
                .extracting(TargetRow::title)
                .noneMatch(title -> title.matches("(.* )?1 (partitions|producers)\\b.*"));
    }
}
