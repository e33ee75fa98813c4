package io.chronik.cli.generate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.chronik.commands.client.CommandGroup;
import io.chronik.commands.output.HelpOption;
import io.chronik.host.config.HostPort;
import io.chronik.protocol.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `chronik generate`. User-supplied names are written as JSON strings, which are also valid YAML strings.
@Command(
        name = "generate",
        description = "Generate a configuration file for Grafana, Prometheus, Docker Compose or systemd.",
        footer = {"", "Examples:", "  chronik generate compose --nodes 3 > compose.yaml"})
public final class GenerateCommand extends CommandGroup {
    public GenerateCommand() {
        super(new Grafana(), new Prometheus(), new AlertsCommand(), new Compose(), new Systemd());
    }

    abstract static class Printing implements Runnable {
        @Spec
        @SuppressWarnings("NullAway.Init")
        private CommandSpec spec;

        @Mixin
        @SuppressWarnings("unused") // read by picocli
        private final HelpOption help = new HelpOption();

        abstract String text();

        void require(boolean holds, String otherwise) {
            if (!holds) throw new ParameterException(spec.commandLine(), otherwise);
        }

        @Override
        public void run() {
            spec.commandLine().getOut().println(text().stripTrailing());
        }
    }

    @Command(
            name = "grafana-dashboard",
            description = "Print a Grafana dashboard of health, traffic, disks and consumer groups.",
            footer = {"", "Examples:", "  chronik generate grafana-dashboard > chronik.json"})
    static final class Grafana extends Printing {
        @Override
        String text() {
            return Dashboard.json();
        }
    }

    @Command(
            name = "prometheus-config",
            description = {
                "Print a prometheus.yml that scrapes the nodes.",
                "It adds the labels that Strimzi's dashboards need."
            },
            footer = {"", "Examples:", "  chronik generate prometheus-config 10.0.0.1:8080 10.0.0.2:8080"})
    static final class Prometheus extends Printing {
        @Parameters(
                paramLabel = "HOST:PORT",
                arity = "0..*",
                split = ",",
                description = "The HTTP addresses of all nodes (default: 127.0.0.1:8080).")
        private List<String> targets = List.of("127.0.0.1:8080");

        @Override
        String text() {
            targets.forEach(target ->
                    require(!target.contains("/") && HostPort.parse(target).isPresent(), target + " is not HOST:PORT"));
            return template("prometheus.yml")
                    + IntStream.range(0, targets.size())
                            .mapToObj(index ->
                                    template("prometheus-node.yml").formatted(Json.line(targets.get(index)), index))
                            .collect(Collectors.joining());
        }
    }

    @Command(
            name = "compose",
            description = {
                "Print a compose.yaml for a cluster.",
                "Clients can connect from this machine and from other containers."
            },
            footer = {"", "Examples:", "  chronik generate compose --nodes 3 > compose.yaml"})
    static final class Compose extends Printing {
        private static final int MAX_NODES = 9;

        @Option(names = "--nodes", paramLabel = "N", description = "The number of nodes (default: 1).")
        private int nodes = 1;

        @Option(names = "--image", paramLabel = "NAME", description = "The container image (default: chronik).")
        private String image = "chronik";

        @Override
        String text() {
            require(nodes >= 1 && nodes <= MAX_NODES, "--nodes must be between 1 and " + MAX_NODES);
            require(image.matches("[\\w./:@-]+"), image + " is not a valid image name");
            String voters = forEach(id -> id + "@chronik-" + id + ":9093", ",");
            return "services:\n"
                    + forEach(
                            id -> template("compose-node.yml")
                                    .formatted(
                                            id, Json.line(image), voters, 9092 + 100 * (id - 1), 8080 + 100 * (id - 1)),
                            "")
                    + "volumes:\n" + forEach(id -> "  chronik-" + id + ":", "\n");
        }

        private String forEach(IntFunction<String> ofNode, String between) {
            return IntStream.rangeClosed(1, nodes).mapToObj(ofNode).collect(Collectors.joining(between));
        }
    }

    @Command(
            name = "systemd",
            description = {
                "Print a systemd unit for a manual installation.",
                "It is the unit that the Debian package installs."
            },
            footer = {"", "Examples:", "  chronik generate systemd > /etc/systemd/system/chronik.service"})
    static final class Systemd extends Printing {
        private static final String PACKAGED = "/usr/bin/chronik";

        @Option(
                names = "--program",
                paramLabel = "FILE",
                description = "The path of the chronik launcher (default: the one that is running).")
        private Path program = Path.of(System.getenv().getOrDefault("CHRONIK_LAUNCHER", PACKAGED));

        @Override
        String text() {
            String path = program.toAbsolutePath().toString();
            require(
                    path.matches("[^\\p{Cc}\"'\\\\]+"),
                    "systemd cannot start a program whose path contains quotes, backslashes or control"
                            + " characters; move it, or pass another --program");
            return template("chronik.service").replace(PACKAGED, '"' + path.replace("%", "%%") + '"');
        }
    }

    static String template(String name) {
        try (InputStream in = requireNonNull(GenerateCommand.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
