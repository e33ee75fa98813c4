package io.chronik.it.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Command;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `.ci/launch` on the nested classes, which no other run selects.
@Tag("slow")
class LaunchScriptTest {
    static class Passing {
        @Test
        void passes() {
            System.out.print("an unfinished line");
        }

        @Test
        void isSkipped() {
            abort("needs a tape drive");
        }

        @Test
        @Tag("slow")
        void isNotSelected() {
            throw new AssertionError("it has run");
        }
    }

    static class Failing {
        @Test
        void fails() {
            throw new AssertionError("a record is lost");
        }
    }

    static class FailingSetUp {
        @BeforeAll
        static void setUp() {
            fail("no node");
        }

        @Test
        void neverRuns() {}
    }

    static class Exiting {
        @Test
        void exits() {
            Runtime.getRuntime().halt(0);
        }
    }

    @TempDir
    Path logs;

    private Command.Result run(List<String> options, Class<?>... classes) {
        List<String> command = new ArrayList<>(List.of("../../.ci/launch", "!slow"));
        command.addAll(options);
        String plan = Stream.of(classes)
                .map(type -> "testing/integration-tests " + type.getName() + "\n")
                .collect(Collectors.joining());
        return Command.run(Deadline.get(), Map.of("CHRONIK_TEST_LOGS", logs.toString()), plan, command);
    }

    @Test
    void skippedTestsAndSlowClassesAreNamed() {
        Command.Result result = run(List.of("-Dcheck.slow.ms=0"), Passing.class).expectSuccess();

        assertThat(result.out())
                .contains("skipped: LaunchScriptTest$Passing.isSkipped: needs a tape drive\n")
                .contains("slow: LaunchScriptTest$Passing took ")
                .endsWith("1 passed, 0 failed, 1 skipped\n");
    }

    @Test
    void aFailedTestAndAFailedSetUpAreNamedWithTheirCauses() {
        Command.Result result = run(List.of(), Failing.class, FailingSetUp.class, Passing.class);

        assertThat(result.exitCode()).isOne();
        assertThat(result.out())
                .contains("failed: LaunchScriptTest$Failing.fails\n[ERROR] java.lang.AssertionError: a record is lost")
                .contains("failed: LaunchScriptTest$FailingSetUp\n[ERROR] java.lang.AssertionError: no node")
                .doesNotContain("slow: ")
                .endsWith("1 passed, 2 failed, 1 skipped\n");
    }

    @Test
    void aJvmThatEndsEarlyIsAFailure() {
        Command.Result result = run(List.of(), Exiting.class);

        assertThat(result.exitCode()).isOne();
        assertThat(result.out()).endsWith("0 passed, 1 failed\n");
    }

    @Test
    void nothingStartsAfterTheTimeLimit() {
        Command.Result result =
                run(List.of("-Dcheck.stop.at=1"), Failing.class, Passing.class).expectSuccess();

        assertThat(result.out().lines())
                .containsExactly(
                        "not reached: LaunchScriptTest$Failing",
                        "not reached: LaunchScriptTest$Passing",
                        "0 passed, 0 failed, 0 skipped");
    }
}
