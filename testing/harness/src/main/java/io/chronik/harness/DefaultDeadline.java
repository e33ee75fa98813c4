package io.chronik.harness;

import org.awaitility.Awaitility;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/// Makes the current [Deadline] Awaitility's default whenever a test starts. JUnit finds it as a service, also under
/// Maven and in an IDE.
public final class DefaultDeadline implements TestExecutionListener {
    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        apply();
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        apply();
    }

    public static void apply() {
        Awaitility.setDefaultTimeout(Deadline.get());
    }
}
