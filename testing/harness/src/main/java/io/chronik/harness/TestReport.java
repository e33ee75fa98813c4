package io.chronik.harness;

import static java.util.Objects.requireNonNull;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/// Prints the lines that `./check` adds up, each after [#MARK], which tells them from the output of the tests.
///
///     ran: CLASS, 12 tests, 0.4 s
///     failed: TEST, followed by its cause in lines that begin with [ERROR]
///     skipped: TEST: reason
///     slow: CLASS took 9.1 s …
///     not reached: CLASS
///     12 passed, 0 failed, 0 skipped
final class TestReport implements TestExecutionListener {
    private static final String MARK = "check> ";

    /// JUnit's reason for skipping what is left after a cancellation.
    private static final String CANCELLED = "Execution cancelled";

    /// A class that `./check` runs although it takes long.
    private static final TestTag ESSENTIAL = TestTag.create("essential");

    private static final int CAUSE_LINES = 30;

    /// The unique id of a top-level class has the engine and the class.
    private static final int CLASS_DEPTH = 2;

    private final PrintStream out;
    private final Duration slow;
    private final Runnable betweenTests;
    private final Map<UniqueId, Long> startsNs = new HashMap<>();
    private final Map<String, Integer> testCounts = new HashMap<>();
    private final Set<String> notReached = new TreeSet<>();
    private int passedCount;
    private int failedCount;
    private int skippedCount;

    /// @param slow a class that takes longer is named
    /// @param betweenTests runs before the first test, and after each
    TestReport(PrintStream out, Duration slow, Runnable betweenTests) {
        this.out = out;
        this.slow = slow;
        this.betweenTests = betweenTests;
    }

    synchronized boolean hasFailures() {
        return failedCount > 0;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (depthOf(test) < CLASS_DEPTH) betweenTests.run();
        startsNs.put(test.getUniqueIdObject(), System.nanoTime());
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        if (reason.equals(CANCELLED)) notReached.add(classOf(test));
        else skip(test, reason);
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Optional<Throwable> cause = result.getThrowable();
        switch (result.getStatus()) {
            case SUCCESSFUL -> passedCount += test.isTest() ? 1 : 0;
            case ABORTED -> skip(test, cause.map(Throwable::getMessage).orElse("aborted"));
            case FAILED -> {
                failedCount++;
                print("failed: " + nameOf(test));
                cause.ifPresent(this::printCause);
            }
        }
        Duration took = Duration.ofNanos(System.nanoTime() - requireNonNull(startsNs.remove(test.getUniqueIdObject())));
        if (test.isTest()) {
            testCounts.merge(classOf(test), 1, Integer::sum);
            out.println("\ntest " + nameOf(test) + " took " + took.toMillis() + " ms");
        }
        if (depthOf(test) == CLASS_DEPTH) printClass(test, took);
        betweenTests.run();
    }

    @Override
    public synchronized void testPlanExecutionFinished(TestPlan plan) {
        notReached.forEach(name -> print("not reached: " + name));
        print("%d passed, %d failed, %d skipped".formatted(passedCount, failedCount, skippedCount));
    }

    private void skip(TestIdentifier test, String reason) {
        skippedCount++;
        print("skipped: " + nameOf(test) + ": "
                + reason.replace("Assumption failed: ", "").lines().findFirst().orElse(""));
    }

    private void printClass(TestIdentifier testClass, Duration took) {
        String name = classOf(testClass);
        String seconds = String.format(Locale.ROOT, "%.1f s", took.toMillis() / 1000.0);
        Integer count = testCounts.remove(name);
        print("ran: " + name + ", " + (count == null ? 0 : count) + " tests, " + seconds);
        if (took.compareTo(slow) > 0 && !testClass.getTags().contains(ESSENTIAL))
            print("slow: " + name + " took " + seconds + "; make it quicker, or give its slow tests @Tag(\"slow\")");
    }

    private void printCause(Throwable cause) {
        StringWriter trace = new StringWriter();
        cause.printStackTrace(new PrintWriter(trace));
        out.print(trace);
        trace.toString()
                .lines()
                .filter(line -> !line.isBlank() && (!line.startsWith("\t") || line.contains("io.chronik.")))
                .limit(CAUSE_LINES)
                .forEach(line -> print("[ERROR] " + line));
    }

    /// A test may have left a line unfinished.
    private void print(String line) {
        out.println("\n" + MARK + line);
    }

    private static int depthOf(TestIdentifier test) {
        return test.getUniqueIdObject().getSegments().size();
    }

    private static String classOf(TestIdentifier test) {
        if (depthOf(test) < CLASS_DEPTH) return test.getDisplayName();
        String name =
                test.getUniqueIdObject().getSegments().get(CLASS_DEPTH - 1).getValue();
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /// Such as `LogTest.keepsRecords`, and `LogTest.keepsRecords#2` for a case of a parameterized test.
    private static String nameOf(TestIdentifier test) {
        StringBuilder name = new StringBuilder(classOf(test));
        test.getUniqueIdObject().getSegments().stream()
                .skip(CLASS_DEPTH)
                .map(segment -> segment.getValue().replaceFirst("\\(.*", ""))
                .forEach(part -> name.append(part.startsWith("#") ? "" : ".").append(part));
        return name.toString();
    }
}
