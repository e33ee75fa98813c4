package io.chronik.cli.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.RegistryError;
import io.chronik.admin.schema.migration.ExportFile;
import io.chronik.admin.schema.migration.HttpRegistryTransport;
import io.chronik.admin.schema.migration.ImportPlan;
import io.chronik.admin.schema.migration.Importer;
import io.chronik.admin.schema.migration.RegistrySnapshot;
import io.chronik.host.text.TextFile;
import io.chronik.host.text.TextInput;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik schema import`.
@Command(
        name = "import",
        description = {
            "Copy another schema registry, or an export, with its ids, versions and GUIDs.",
            "Also copies references, soft-deleted versions, contexts, configs and modes, except the global mode."
                    + " Repeat it until the cut-over to pick up changes. A subject whose versions or ids are"
                    + " different here is reported and skipped, and the command exits with 1."
        },
        footer = {
            "",
            "Examples:",
            "  chronik schema import http://old-registry:8081 --dry-run",
            "  chronik schema import https://registry.example.com --user ann --password-file secret",
            "  chronik schema import schemas.jsonl",
        })
final class SchemaImportCommand extends RegistryCommand {
    private static final int MAX_FILE_BYTES = 512 << 20;

    @Parameters(
            paramLabel = "URL|FILE",
            description = "The other registry's URL, or a file from `chronik schema export`, or - for standard input.")
    private String source = "";

    @Option(names = "--dry-run", description = "Show what would change, without changing it.")
    private boolean dryRun;

    @Option(
            names = "--prune",
            description = "Soft-delete all versions that the source does not have, also those registered here.")
    private boolean prune;

    @Mixin
    private final SourceOptions options = new SourceOptions();

    @Override
    protected void checkUsage() {
        options.misuse(isUrl()).ifPresent(reason -> {
            throw usage(reason);
        });
    }

    @Override
    int run(RegistryClient client) {
        RegistrySnapshot wanted = isUrl() ? download() : readFile();
        RegistrySnapshot existing = RegistrySnapshot.read(client);
        ImportPlan plan = ImportPlan.of(wanted, existing, prune);
        ImportPlan result = dryRun ? plan : Importer.apply(plan, client, existing);
        ImportReport.of(result, dryRun).show(output);
        return result.conflicts().isEmpty() ? 0 : 1;
    }

    private boolean isUrl() {
        return source.matches("(?is)https?://.*");
    }

    private RegistrySnapshot download() {
        Optional<String> authorization = options.authorization(System.getenv());
        Duration timeout = Duration.ofMillis(connection.timeoutMs());
        try (HttpRegistryTransport transport =
                new HttpRegistryTransport(source, authorization, options.trust(), timeout)) {
            try {
                return RegistrySnapshot.read(new RegistryClient(transport));
            } catch (Failure e) {
                String advice = authorization.isEmpty() && RegistryError.hasStatus(e, 401)
                        ? "; pass credentials with --user or --token-file"
                        : "";
                throw new Failure("cannot read the registry at " + source + ": " + e.getMessage() + advice, e);
            }
        }
    }

    private RegistrySnapshot readFile() {
        byte[] bytes;
        try (InputStream in = TextInput.utf8(source.equals("-") ? System.in : TextFile.open(Path.of(source)))) {
            bytes = in.readNBytes(MAX_FILE_BYTES + 1);
        } catch (IOException e) {
            String advice = source.contains(":") ? "; a URL starts with http:// or https://" : "";
            throw new Failure("cannot read " + e.getMessage() + advice, e);
        }
        if (bytes.length > MAX_FILE_BYTES) throw new Failure(source + " is larger than the limit of 512 MiB");
        try {
            return ExportFile.parse(
                    UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException e) {
            throw new Failure(source + " is not text in UTF-8; if it is compressed, decompress it first", e);
        } catch (Failure e) {
            throw new Failure(source + ": " + e.getMessage(), e);
        }
    }
}
