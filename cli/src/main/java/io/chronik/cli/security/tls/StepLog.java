package io.chronik.cli.security.tls;

import io.chronik.cli.output.Output;
import java.util.ArrayList;
import java.util.List;

/// What a command does, said as it happens: whoever repeats it after it was broken off sees what was done already.
final class StepLog {
    private static final int WIDTH = 16;

    /// `what` it is about, and how that is now.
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
