package io.chronik.sql.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryBudgetTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 16, 512})
    void byDefaultAllQueriesTogetherLeaveHalfOfTheMemoryToTheNode(long gibibytes) {
        long machineBytes = gibibytes << 30;
        MemoryBudget budget = MemoryBudget.defaultFor(machineBytes);

        assertThat(budget.defaultConcurrency(machineBytes) * budget.residentBytes())
                .isBetween(1L, machineBytes / 2);
        assertThat(budget.heapBytes() + budget.engineBytes()).isLessThan(budget.residentBytes());
    }
}
