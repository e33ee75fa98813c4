package io.chronik.api.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.chronik.harness.Deadline;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.protocol.Failure;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ChildProcessTest {
    private static final ChildProtocol<Text, Text> PROTOCOL = new ChildProtocol<>(Text.class, Text.class);

    @TempDir
    Path directory;

    private final FeatureGuard guard = new FeatureGuard("echo");

    record Text(String text) {}

    static final class Echo {
        private Echo() {}

        public static void main(String[] arguments) {
            ChildServer.serve(PROTOCOL, () -> request -> switch (request.text()) {
                case "hang" -> new CompletableFuture<Text>().join();
                case "fail" -> throw new Failure("it cannot be done");
                case "unlinked" -> throw new Failure("wrapped", new NoClassDefFoundError("org/Engine"));
                case "full" -> throw new ExceptionInInitializerError("No space left on device");
                case "hog" -> new Text("y".repeat(200 << 20));
                case "environment" -> new Text(String.join(" ", System.getenv().keySet()));
                default -> {
                    System.out.println("stray output must not corrupt the responses");
                    yield request;
                }
            });
        }
    }

    /// Leaves a file for each step. With an argument, it never finishes its start.
    static final class Traced implements ChildServer.Handler<Text, Text> {
        public static void main(String[] arguments) {
            ChildServer.serve(PROTOCOL, () -> {
                var _ = new File("started").mkdir();
                return arguments.length == 0 ? new Traced() : new CompletableFuture<Traced>().join();
            });
        }

        @Override
        public Text handle(Text request) {
            return request;
        }

        @Override
        public void close() {
            var _ = new File("closed").mkdir();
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
            assertThat(guard.finding()).isEmpty();
        }
    }

    @Test
    void aChildThatRunsOutOfHeapEndsAndSaysSo() {
        try (var child = start()) {
            assertThatThrownBy(child.send(new Text("hog"))::join).hasMessageContaining(ChildProcess.OUT_OF_HEAP);
        }
    }

    @Test
    void aLibraryThatCouldNotBeUnpackedCostsOnlyThatChild() {
        try (var child = start()) {
            assertThatThrownBy(child.send(new Text("full"))::join).hasMessageContaining("No space");
            assertThat(child.ended().join()).contains("No space");
            assertThat(guard.finding().orElseThrow()).contains("No space");
        }
        try (var next = start()) {
            next.send(new Text("environment")).join();
            assertThat(guard.finding()).isEmpty();
        }
    }

    @Test
    void aLinkageErrorInTheChildDisablesItsFeature() {
        try (var child = start()) {
            assertThatThrownBy(child.send(new Text("unlinked"))::join).isInstanceOf(CompletionException.class);

            assertThatThrownBy(guard::requireEnabled).hasMessageContaining("NoClassDefFoundError: org/Engine");
        }
    }

    @Test
    void aChildThatCannotStartIsAFindingUntilOneCan() {
        ChildGroup group = new ChildGroup(directory, guard);
        try (var child = group.start(launch("org.Missing"), PROTOCOL)) {
            assertThatThrownBy(child.send(new Text("a"))::join).hasMessageContaining("org.Missing");
            assertThat(guard.finding().orElseThrow()).contains("ClassNotFoundException: org.Missing");
        }
        try (var child = group.start(launch(Traced.class.getName()), PROTOCOL)) {
            child.send(new Text("a")).join();
            assertThat(guard.finding()).isEmpty();
        }
        assertThat(directory.resolve("closed")).as("a clean stop").exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"locked", "starting", "serving"})
    void aChildWhoseNodeDiesEndsWithoutWriting(String state) throws Exception {
        // Given this test as the node
        String main = Traced.class.getName();
        Process child = (state.equals("starting") ? launch(main, "forever") : launch(main)).start();
        try (var in = new DataInputStream(child.getInputStream())) {
            var out = new DataOutputStream(child.getOutputStream());
            Frame.of(
                            Frame.Kind.LOCK,
                            Files.createFile(directory.resolve("lock")).toString())
                    .writeTo(out);
            Frame.readFrom(in);
            if (!state.equals("locked")) Frame.of(Frame.Kind.START, "").writeTo(out);
            if (state.equals("starting")) await().until(() -> Files.exists(directory.resolve("started")));
            if (state.equals("serving")) Frame.readFrom(in);

            // When
            out.close();

            // Then
            assertThat(child.waitFor(Deadline.ms(), TimeUnit.MILLISECONDS)).isTrue();
            assertThat(directory.resolve("closed")).doesNotExist();
            assertThat(Files.exists(directory.resolve("started"))).isEqualTo(!state.equals("locked"));
        } finally {
            child.destroyForcibly();
        }
    }

    @Test
    void aSuccessorEndsOnlyTheProcessesThatHoldALock() throws IOException {
        Process bystander = new ProcessBuilder("cat").start();
        try (var leftover = start()) {
            leftover.send(new Text("a")).join();
            Files.createFile(directory.resolve("locks/" + bystander.pid()));

            new ChildGroup(directory, guard).claim();

            assertThatThrownBy(leftover.send(new Text("b"))::join).hasMessageContaining("signal 9");
            assertThat(bystander.isAlive()).isTrue();
            assertThat(directory.resolve("locks")).isEmptyDirectory();
        } finally {
            bystander.destroyForcibly();
        }
    }

    private ChildProcess<Text, Text> start() {
        return new ChildGroup(directory, guard).start(launch(Echo.class.getName()), PROTOCOL);
    }

    private ChildLaunch launch(String mainClass, String... arguments) {
        return new ChildLaunch(
                "echo", mainClass, 64 << 20, 1, List.of("-XX:TieredStopAtLevel=1"), List.of(arguments), directory);
    }
}
