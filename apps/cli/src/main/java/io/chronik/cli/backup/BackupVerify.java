package io.chronik.cli.backup;

import io.chronik.commands.client.BaseCommand;
import io.chronik.commands.output.Output;
import io.chronik.tiers.backup.BackupSettings;
import io.chronik.tiers.backup.point.BackupKey;
import io.chronik.tiers.backup.verify.BackupVerification;
import io.chronik.tiers.backup.verify.BackupVerifier;
import io.chronik.tiers.store.NodeStores;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `chronik backup verify`.
@Command(
        name = "verify",
        description = {
            "Read the newest backup back from the store, and check every object.",
            "It needs no cluster, and downloads all records. Exits with 1 if an object is missing, damaged or unreadable."
        },
        footer = {"", "Examples:", "  chronik backup verify --url s3://acme-chronik/prod --key-file backup.key"})
final class BackupVerify extends BaseCommand {
    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "The backup key (default: chronik.backup.key.file). Without one, secrets are not checked.")
    private @Nullable Path keyFile;

    @Mixin
    private final BackupLocation location = new BackupLocation();

    @Mixin
    private final Output output = new Output();

    @Override
    public Integer call() {
        BackupKey key = Optional.ofNullable(keyFile)
                .or(() -> BackupSettings.of(location.settings()).keyFile())
                .map(BackupKey::read)
                .orElse(null);
        try (NodeStores stores = location.open()) {
            BackupVerification result = new BackupVerifier(stores).verify(key);
            output.show(result, out -> BackupText.print(result, System.currentTimeMillis(), out));
            return result.intact() ? 0 : 1;
        }
    }
}
