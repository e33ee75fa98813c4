package io.chronik.server.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildProcessTest {
    private static final ChildProtocol<Text, Text> PROTOCOL = new ChildProtocol<>(Text.class, Text.class);

    @TempDir
    Path directory;

    record Text(String text) {}

    static final class Echo {
        private Echo() {}

        public static void main(String[] arguments) {
            ChildServer.serve(PROTOCOL, () -> request -> switch (request.text()) {
                case "hang" -> new CompletableFuture<Text>().join();
                case "fail" -> throw new Failure("it cannot be done");
                case "hog" -> new Text("y".repeat(200 << 20));
                case "environment" -> new Text(String.join(" ", System.getenv().keySet()));
                default -> {
                    System.out.println("stray output must not corrupt the responses");
                    yield request;
                }
            });
        }
    }

    @Test
    void requestsAreIndependentAndAKillFailsThoseThatWait() {
        try (var child = start()) {
            var hanging = child.send(new Text("hang"));
            assertThatThrownBy(child.send(new Text("fail"))::join).hasRootCauseMessage("it cannot be done");
            assertThat(child.send(new Text("größe")).join().text()).isEqualTo("größe");
            assertThat(child.send(new Text("environment")).join().text()).doesNotContain("HOME");

            ProcessHandle.of(child.pid()).orElseThrow().destroyForcibly();

            assertThatThrownBy(hanging::join)
                    .hasCauseInstanceOf(ChildEnded.class)
                    .hasMessageContaining("signal 9");
            assertThatThrownBy(child.send(new Text("late"))::join).hasCauseInstanceOf(ChildEnded.class);
        }
    }

    @Test
    void aChildThatRunsOutOfHeapEndsAndSaysSo() {
        try (var child = start()) {
            assertThatThrownBy(child.send(new Text("hog"))::join).hasMessageContaining(ChildProcess.OUT_OF_HEAP);
        }
    }

    private ChildProcess<Text, Text> start() {
        return ChildProcess.start(
                new ChildLaunch(
                        "echo",
                        Echo.class.getName(),
                        64 << 20,
                        1,
                        List.of("-XX:TieredStopAtLevel=1"),
                        List.of(),
                        directory),
                PROTOCOL);
    }
}
