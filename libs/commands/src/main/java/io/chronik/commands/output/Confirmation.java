package io.chronik.commands.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.protocol.Failure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;

/// Asks before a change that cannot be undone. Scripts are not asked.
public final class Confirmation {
    private Confirmation() {}

    /// @throws Failure with the message `declined`, unless the user agrees or standard input is not a terminal
    public static void ask(Output output, String question, String declined) {
        if (!Terminal.isInputTyped()) return;
        output.err().print(question + " [y/N] ");
        output.err().flush();
        try {
            String answer = new BufferedReader(new InputStreamReader(System.in, UTF_8)).readLine();
            if (answer == null || !answer.strip().matches("(?i)y|yes")) throw new Failure(declined);
        } catch (IOException e) {
            throw new Failure("cannot read the answer: " + e.getMessage(), e);
        }
    }
}
