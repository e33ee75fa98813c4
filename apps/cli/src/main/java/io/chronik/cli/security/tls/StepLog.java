package io.chronik.cli.security.tls;

import io.chronik.commands.output.Output;
import java.util.ArrayList;
import java.util.List;

/// Prints a command's steps as they complete, so that a user who reruns an interrupted command sees what was
/// already done. Also collects them for the JSON output.
final class StepLog {
    private static final int WIDTH = 16;

    /// `what` is the step's subject, and `state` is the result.
    record Step(String what, String state) {}

    private final Output output;
    private final List<Step> done = new ArrayList<>();

    StepLog(Output output) {
        this.output = output;
    }

    void report(String what, String state) {
        done.add(new Step(what, state));
        if (output.isJson()) return;
        output.out().println(what + " ".repeat(Math.max(1, WIDTH - what.length())) + state);
        output.out().flush();
    }

    List<Step> done() {
        return List.copyOf(done);
    }
}
