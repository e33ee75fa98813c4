package io.chronik.api.memory;

import static io.chronik.api.memory.ProcessBudget.Child.QUERY;
import static io.chronik.api.memory.ProcessBudget.Child.SEARCH;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.memory.ProcessBudget.Admission;
import io.chronik.api.memory.ProcessBudget.Child;
import io.chronik.api.memory.ProcessBudget.Explicit;
import io.chronik.api.memory.ProcessBudget.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessBudgetTest {
    private static final long MIB = 1 << 20;

    /// With the default heap and buffers.
    static ProcessBudget container(long mebibytes, Explicit explicit) {
        long heapBytes = mebibytes * MIB / 4;
        return new ProcessBudget(mebibytes * MIB, heapBytes, Math.min(heapBytes / 2, 512 * MIB), explicit);
    }

    /// The table of docs/limits.md.
    @ParameterizedTest
    @CsvSource({
        "512,   0, 256,  0, 256,  128",
        "1024,  1, 448,  0, 256,  256",
        "1280,  1, 512,  1, 256,  229",
        "2048,  2, 512,  2, 348,  256",
        "4096,  3, 512,  3, 512,  256",
        "16384, 3, 2048, 3, 2048, 1024",
        "65536, 3, 4096, 3, 4096, 4096"
    })
    void defaultsFollowTheContainer(long total, int alone, long aloneMib, int beside, long besideMib, long heapMib) {
        ProcessBudget budget = container(total, Explicit.NONE);
        List<Share> search = List.of(new Share(SEARCH, budget.sizeBytes(SEARCH, List.of())));

        assertThat(queriesBeside(budget, List.of())).isEqualTo(alone);
        assertThat(budget.sizeBytes(QUERY, List.of()) / MIB).isEqualTo(aloneMib);
        assertThat(queriesBeside(budget, search)).isEqualTo(beside);
        assertThat(budget.sizeBytes(QUERY, search) / MIB).isEqualTo(besideMib);
        assertThat(budget.searchHeapBytes() / MIB).isEqualTo(heapMib);
    }

    @Test
    void inAnyHistoryOnlyExplicitSettingsExceedTheBudgetAndThatIsReported() {
        Random random = new Random(1);
        for (int round = 0; round < 1_000; round++) {
            ProcessBudget budget = anyBudget(random, round % 2 == 0 ? Explicit.NONE : anyExplicit(random));
            List<Share> running = new ArrayList<>();
            for (int step = 0; step < 30; step++) {
                Child child = List.of(Child.values()).get(random.nextInt(3));
                long count =
                        running.stream().filter(each -> each.child() == child).count();
                Admission admission = budget.admit(child, running);
                if (count >= (child == QUERY ? budget.concurrency() : 1)) {
                    running.remove(random.nextInt(running.size()));
                } else if (admission == Admission.START) {
                    running.add(new Share(child, budget.sizeBytes(child, running)));
                } else if (admission == Admission.WAIT) {
                    assertThat(running).as("something will end").anyMatch(each -> each.child() != SEARCH);
                    running.removeFirst();
                }
                long usedBytes = budget.nodeBytes() + ProcessBudget.TOOLS_BYTES + ProcessBudget.sum(running);
                if (running.isEmpty() || usedBytes <= budget.totalBytes()) continue;
                assertThat(budget.explicit()).as("%s %s", budget, running).isNotEqualTo(Explicit.NONE);
                assertThat(budget.overcommit(running)).isPresent();
            }
        }
    }

    @Test
    void explicitSettingsAlwaysApply() {
        Random random = new Random(2);
        for (int round = 0; round < 1_000; round++) {
            Explicit explicit = anyExplicit(random);
            ProcessBudget budget = anyBudget(random, explicit);
            List<Share> search = List.of(new Share(SEARCH, budget.sizeBytes(SEARCH, List.of())));

            if (explicit.concurrency() > 0)
                assertThat(queriesBeside(budget, search)).isEqualTo(explicit.concurrency());
            if (explicit.sqlBytes() > 0) {
                assertThat(budget.sizeBytes(QUERY, search)).isEqualTo(explicit.sqlBytes());
                assertThat(queriesBeside(budget, search)).isPositive();
            }
            if (explicit.searchHeapBytes() > 0) {
                assertThat(budget.searchHeapBytes()).isEqualTo(explicit.searchHeapBytes());
                assertThat(budget.admit(SEARCH, List.of())).isEqualTo(Admission.START);
            }
        }
    }

    @Test
    void anOvercommitIsReportedBeforeAnyChildRuns() {
        assertThat(container(2048, new Explicit(512 * MIB, 2, 0)).overcommit(List.of()))
                .isEmpty();
        assertThat(container(256, Explicit.NONE).overcommit(List.of())).isEmpty();
        assertThat(container(2048, new Explicit(512 * MIB, 3, 0))
                        .overcommit(List.of())
                        .orElseThrow())
                .contains("2048 MiB", "1536 MiB", ProcessBudget.SQL_MEMORY, ProcessBudget.SQL_CONCURRENCY);
        assertThat(new ProcessBudget(1024 * MIB, 1024 * MIB, MIB, Explicit.NONE)
                        .overcommit(List.of())
                        .orElseThrow())
                .contains("lower the heap");
    }

    private static int queriesBeside(ProcessBudget budget, List<Share> others) {
        List<Share> running = new ArrayList<>(others);
        while (running.size() - others.size() < budget.concurrency() && budget.admit(QUERY, running) == Admission.START)
            running.add(new Share(QUERY, budget.sizeBytes(QUERY, running)));
        return running.size() - others.size();
    }

    private static ProcessBudget anyBudget(Random random, Explicit explicit) {
        long totalBytes = (long) Math.pow(2, random.nextDouble(27, 37));
        long heapBytes = random.nextLong(32 * MIB, totalBytes);
        return new ProcessBudget(totalBytes, heapBytes, random.nextLong(heapBytes / 2), explicit);
    }

    private static Explicit anyExplicit(Random random) {
        return new Explicit(
                random.nextBoolean() ? 0 : random.nextLong(256, 4096) * MIB,
                random.nextBoolean() ? 0 : random.nextInt(1, 8),
                random.nextBoolean() ? 0 : random.nextLong(128, 4096) * MIB);
    }
}
