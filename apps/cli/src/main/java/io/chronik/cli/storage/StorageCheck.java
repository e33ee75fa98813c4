package io.chronik.cli.storage;

import io.chronik.commands.client.BaseCommand;
import io.chronik.commands.output.OneLine;
import io.chronik.commands.output.Output;
import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.check.StoreCheck;
import io.chronik.objectstore.open.ObjectStores;
import io.chronik.protocol.Failure;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.owner.OwnerMarker;
import io.chronik.tiers.store.StoreSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik storage check`.
@Command(
        name = "check",
        description = {
            "Try an object store from this machine, and explain what is wrong with it.",
            "Needs no running node. Writes, reads, lists and deletes one object below checks/. Exits with 1 if a step fails."
        },
        footer = {
            "",
            "Examples:",
            "  chronik storage check --config /etc/chronik/server.properties",
            "  chronik storage check s3://my-bucket/prod -s chronik.storage.s3.region=eu-west-1",
            "  chronik storage check file:///mnt/chronik",
            "",
            "As for chronik start, --set overrides KAFKA_* environment variables, which override the --config file."
        })
final class StorageCheck extends BaseCommand {
    private record Result(String url, boolean usable, List<StoreCheck.Step> steps, List<String> owners) {}

    @Mixin
    private final Output output = new Output();

    @Parameters(
            paramLabel = "URL",
            arity = "0..1",
            description = "s3://BUCKET/PREFIX or file:///DIR (default: chronik.storage.url).")
    private @Nullable String url;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "A node's server.properties file.")
    private @Nullable Path config;

    @Option(
            names = {"-s", "--set"},
            paramLabel = "KEY=VALUE",
            description = "A broker setting, such as chronik.storage.s3.endpoint. Can be repeated.")
    private List<String> sets = new ArrayList<>();

    @Override
    public Integer call() {
        NodeSettings settings = load();
        String location = StoreSettings.url(settings)
                .orElseThrow(
                        () -> new Failure("no object store is configured; pass its URL, or a --config file that sets "
                                + StoreSettings.URL));
        List<StoreCheck.Step> steps = new ArrayList<>();
        try (ObjectStore store = ObjectStores.open(location, StoreSettings.options(settings))) {
            boolean usable = new StoreCheck(store, new Random(), step -> {
                        steps.add(step);
                        if (!output.isJson()) print(step);
                    })
                    .run();
            List<String> owners = usable ? BackupPoints.await(OwnerMarker.owners(store)) : List.of();
            if (!owners.isEmpty() && !output.isJson()) {
                output.out()
                        .println("note: the cluster " + OneLine.of(String.join(" or ", owners))
                                + " owns this prefix. Another cluster"
                                + " cannot upload here, and needs a prefix of its own.");
            }
            output.show(
                    new Result(location, usable, steps, owners),
                    out -> out.println(location + (usable ? " is usable" : " is not usable")));
            return usable ? 0 : 1;
        }
    }

    private void print(StoreCheck.Step step) {
        String outcome = step.passed() ? step.elapsedMs() + " ms" : String.valueOf(step.problem());
        output.out()
                .println(String.format(
                        Locale.ROOT, "%-7s %-13s %s", step.passed() ? "ok" : "FAILED", step.name(), outcome));
        output.out().flush();
    }

    private NodeSettings load() {
        List<String> all = new ArrayList<>(sets);
        if (url != null) all.add(StoreSettings.URL + "=" + url);
        try {
            return new NodeConfigLoader(new KafkaConfigCatalog(), StoreSettings::check)
                    .load(config, System.getenv(), all, StartFlags.NONE)
                    .settings();
        } catch (ConfigProblem problem) {
            List<String> lines = problem.lines();
            lines.subList(0, lines.size() - 1).forEach(output::warn);
            throw new Failure(lines.getLast(), problem);
        }
    }
}
