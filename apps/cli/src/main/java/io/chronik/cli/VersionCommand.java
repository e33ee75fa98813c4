package io.chronik.cli;

import io.chronik.commands.output.BuildVersion;
import io.chronik.commands.output.HelpOption;
import io.chronik.commands.output.Output;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `chronik version`.
@Command(
        name = "version",
        description = "Show the versions of Chronik, the Kafka protocol and Java.",
        footer = {"", "Examples:", "  chronik version", "  chronik version -o json"})
final class VersionCommand implements Callable<Integer> {
    @Mixin
    private final Output output = new Output();

    @Mixin
    @SuppressWarnings("unused") // read by picocli
    private final HelpOption help = new HelpOption();

    @Override
    public Integer call() {
        Map<String, Object> versions = new LinkedHashMap<>();
        versions.put("chronik", BuildVersion.text());
        versions.put("kafka", BuildVersion.ofProtocol());
        versions.put("java", Runtime.version().toString());
        versions.put("commit", BuildVersion.commit());
        output.show(
                versions,
                out -> out.println("chronik " + BuildVersion.withCommit() + " (Kafka protocol "
                        + BuildVersion.ofProtocol() + ", Java " + Runtime.version() + ")"));
        return 0;
    }
}
