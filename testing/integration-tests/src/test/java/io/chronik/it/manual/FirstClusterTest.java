package io.chronik.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows `docs/first-cluster.md`, on free ports.
@Tag("cluster")
class FirstClusterTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @AfterEach
    void killNodes() {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.addAll(List.of("dev", "stop", "--kill", "--dir=" + directory.resolve("chronik-dev")));
        var _ = Command.run(Deadline.get(), Map.of(), "", command);
    }

    @Test
    void aSecuredClusterSurvivesACrashAndHasBothRecordsInItsBackup() {
        try (ManualPage page = ManualPage.of("first-cluster.md", directory)) {
            page.replace(
                    "dev cluster 3",
                    "dev cluster 3 --any-port --timeout=" + Deadline.get().toSeconds());
            String bootstrap = page.run("dev cluster").out().replaceFirst("(?s).*CHRONIK_BOOTSTRAP=(\\S+).*", "$1");
            page.replace("security init", "security init -b " + bootstrap);
            page.runAsShown("security init");
            page.runAsShown("security finish");
            page.run("export");
            page.environment("CHRONIK_COMMAND_CONFIG", directory + "/chronik-security/admin.properties");

            page.runRestAsShown();

            assertThat(page.run("backup verify").out()).containsPattern("RECORDS +2\n");
        }
    }
}
