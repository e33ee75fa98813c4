package io.chronik.cli.storage;

import io.chronik.admin.cluster.Topics;
import io.chronik.admin.storage.StorageStatus;
import io.chronik.admin.storage.StorageStatusRequest;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Fields;
import io.chronik.protocol.extension.ExtensionClient;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik storage status`.
@Command(
        name = "status",
        description = {
            "Show what each topic has on the local disks and in the object store.",
            "LOCAL is the size on the leaders. NOT-UPLOADED includes the segments that are still being written."
                    + " UPLOAD-LAG is how long an upload has been due. Exits with 1 if there is a problem."
        },
        footer = {"", "Examples:", "  chronik storage status", "  chronik storage status orders -o json"})
final class StorageStatusCommand extends ClientCommand {
    @Parameters(paramLabel = "TOPIC", arity = "0..1", description = "Only show this topic, with its partitions.")
    private @Nullable String topic;

    @Override
    protected int run(Admin admin) {
        if (topic != null) Topics.named(admin, List.of(topic));
        try (ExtensionClient cluster = new ExtensionClient(connection.clientProperties())) {
            StorageStatus status = cluster.send(
                    StorageStatusRequest.extension(), new StorageStatusRequest(Optional.ofNullable(topic)));
            output.show(status, out -> print(status, out));
            status.warnings().forEach(output::warn);
            return status.warnings().isEmpty() ? 0 : 1;
        }
    }

    private void print(StorageStatus status, PrintWriter out) {
        new Fields(out, 7).print("STORE", status.url().orElse("none; set chronik.storage.url on all nodes"));
        out.println();
        if (status.topics().isEmpty()) {
            out.println((topic == null ? "No topic is" : "The topic is not") + " tiered or backed up.");
            return;
        }
        StorageTables.topics(status.topics()).print(out);
        if (topic == null) return;
        out.println();
        StorageTables.partitions(status.topics().getFirst()).print(out);
    }
}
