package io.chronik.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.memory.ProcessBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BudgetInputsTest {
    @ParameterizedTest
    @CsvSource({
        "0::/,          memory.max,                       2147483648,          -Xmx1g,                      2048",
        "0::/a/b,       a/memory.max,                     2147483648,          -XX:MaxRAM=4g,               2048",
        "0::/a,         b/memory.max,                     2147483648,          -XX:MaxRAMPercentage=50,     8192",
        "0::/,          memory.max,                       max,                 -XX:MaxRAM=1g -XX:MaxRAM=3G, 3072",
        "0::/,          memory.max,                       max,                 -XX:MaxRAM=536870912,        512",
        "4:memory:/a/b, memory/a/b/memory.limit_in_bytes, 1073741824,          -Xmx1g,                      1024",
        "4:memory:/a/b, memory/memory.limit_in_bytes,     1073741824,          -Xmx1g,                      1024",
        "4:memory:/,    memory/memory.limit_in_bytes,     9223372036854771712, -Xmx1g,                      8192"
    })
    void theSmallestLimitApplies(String group, String file, String limit, String flags, long mib, @TempDir Path root)
            throws IOException {
        write(root.resolve("proc/meminfo"), "MemTotal:        8388608 kB\nMemFree:  1 kB");
        write(root.resolve("proc/self/cgroup"), "1:cpu:/\n" + group);
        write(root.resolve("sys/fs/cgroup").resolve(file), limit);

        assertThat(BudgetInputs.limitBytes(root, List.of(flags.split(" ", -1)))).hasValue(mib << 20);
    }

    @Test
    void settingsReplaceTheDefaults() {
        Map<String, String> settings = Map.ofEntries(
                Map.entry(ProcessBudget.TOTAL, "9000 "),
                Map.entry("chronik.tail.memory.bytes", "10"),
                Map.entry("queued.max.request.bytes", "2000"),
                Map.entry(ProcessBudget.SQL_MEMORY, "3"),
                Map.entry(ProcessBudget.SQL_CONCURRENCY, "4"),
                Map.entry(ProcessBudget.SEARCH_HEAP, "5"));

        assertThat(BudgetInputs.read(100, settings))
                .isEqualTo(new ProcessBudget(9000, 100, 2010, new ProcessBudget.Explicit(3, 4, 5)));
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text + "\n");
    }
}
