package io.chronik.it.tiers;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Pages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows `docs/tiered-storage.md` on a node with a directory as its store, and then removes an object.
@Tag("node")
class TieredStoragePageTest {
    @Test
    void theCommandsOfThePageTierATopicAndShowWhatIsWrong(@TempDir Path directory) throws IOException {
        Path store = directory.resolve("store");
        try (NodeProcess node = Nodes.quick(NodeProcess.in(directory.resolve("node")))
                        .set("chronik.storage.url", "file://" + store)
                        .set("log.retention.check.interval.ms", "200")
                        .start();
                ManualPage page = ManualPage.of("tiered-storage.md", directory)) {
            page.environment("CHRONIK_BOOTSTRAP", node.bootstrap())
                    .replace("/tmp/chronik-store", store.toString())
                    .replace("seq 1000000", "seq 400000")
                    .exempt("chronik start", "OperationPagesTest runs it");
            page.runAsShown("storage check");
            page.run("topic create");
            page.run("produce");
            ClusterProcess.await("the first segment to leave the disk")
                    .until(() -> get(node, "/v1/topics/events/storage").matches("(?s).*\"startOffset\":[1-9].*"));
            assertThat(page.run("storage status").out()).containsPattern("events +tiered +1 +\\S+ [KM]iB +\\S+ MiB");
            assertThat(chronik(node, "topic", "describe", "events").out())
                    .containsPattern("TIERS\n=+\n.*REMOTE-END.*\n0 +0 +[1-9]");
            assertThat(get(node, "/v1/storage/backup").strip()).isEqualTo("{}");
            assertThat(get(node, "/metrics"))
                    .containsPattern("chronik_storage_remote_bytes\\{topic=\"events\"} [1-9]")
                    .containsPattern("chronik_storage_requests_total\\{operation=\"put\"} [1-9]");

            List<Path> first = firstSegments(store);
            Path aside = Files.createDirectory(directory.resolve("aside"));
            for (Path object : first) Files.move(object, aside.resolve(object.getFileName()));
            assertThat(page.run("consume", 1).err()).contains("corrupt");
            assertThat(chronik(node, "health").out())
                    .contains("missing or damaged")
                    .containsAnyOf(first.stream()
                            .map(object -> object.getFileName().toString())
                            .toArray(String[]::new));
            assertThat(page.run("storage status", 1).err()).contains("events: partition 0: ");

            for (Path object : first) Files.move(aside.resolve(object.getFileName()), object);
            ClusterProcess.await("the object to be read again")
                    .ignoreExceptions()
                    .untilAsserted(() -> page.runAsShown("consume"));
            page.run("copy.disable");
            page.run("delete.on.disable");
            ClusterProcess.await("the topic to leave the store")
                    .until(() -> !get(node, "/v1/storage").contains("events"));
            page.assertEveryCommandCovered();
        }
    }

    /// An upload that was merged or repeated leaves a second object that starts at offset 0.
    private static List<Path> firstSegments(Path store) throws IOException {
        try (Stream<Path> files = Files.walk(store.resolve("topics"))) {
            return files.filter(file -> file.getFileName().toString().matches("0+-.*\\.segment"))
                    .toList();
        }
    }

    private static String get(NodeProcess node, String path) {
        return Pages.get(node.httpAddress(), path).body();
    }

    private static Command.Result chronik(NodeProcess node, String... words) {
        return Command.run(
                Deadline.get(),
                Stream.of(NodeProcess.chronik(), List.of(words), List.of("-b", node.bootstrap()))
                        .flatMap(List::stream)
                        .toList());
    }
}
