package io.chronik.commands.output;

import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/// The `--help` of every command.
public final class HelpOption {
    private static final String SHORT = "-h";
    private static final String LONG = "--help";
    private static final String DESCRIPTION = "Show this help.";

    @Option(
            names = {SHORT, LONG},
            usageHelp = true,
            description = DESCRIPTION)
    @SuppressWarnings("unused") // set and read by picocli
    private boolean requested;

    /// The same option, for a command without annotations.
    public static OptionSpec spec() {
        return OptionSpec.builder(SHORT, LONG)
                .usageHelp(true)
                .description(DESCRIPTION)
                .build();
    }
}
