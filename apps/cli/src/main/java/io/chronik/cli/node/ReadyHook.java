package io.chronik.cli.node;

import io.chronik.protocol.Failure;
import java.io.IOException;
import java.util.Map;

/// Runs the shell command in `CHRONIK_ON_READY`, which tells a supervisor that the node is ready.
final class ReadyHook {
    private static final String VARIABLE = "CHRONIK_ON_READY";

    private ReadyHook() {}

    /// Does not wait for the command to finish.
    static void run(Map<String, String> environment) {
        String command = environment.getOrDefault(VARIABLE, "");
        if (command.isBlank()) return;
        try {
            new ProcessBuilder("/bin/sh", "-c", command).inheritIO().start();
        } catch (IOException e) {
            throw new Failure(VARIABLE + ": " + e.getMessage(), e);
        }
    }
}
