package io.chronik.cli.upgrade;

import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Fields;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;

/// `chronik cluster upgrade status`.
@Command(
        name = "status",
        description = "Show each node's release, the metadata version, and whether you can still roll back.",
        footer = {"", "Examples:", "  chronik cluster upgrade status", "  chronik cluster upgrade status -o json"})
final class UpgradeStatusCommand extends ClientCommand {
    @Override
    protected int run(Admin admin) {
        UpgradeStatus status = UpgradeReader.read(admin).status();
        output.show(status, out -> {
            status.print(out);
            new Fields(out, UpgradeStatus.NAME_WIDTH).print("NEXT", status.nextStep());
        });
        return 0;
    }
}
