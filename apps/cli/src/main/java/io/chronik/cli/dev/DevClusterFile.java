package io.chronik.cli.dev;

import io.chronik.host.text.TextFile;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.protocol.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// `cluster.json`, which lists a development cluster's nodes with their addresses and PIDs, for scripts and for
/// `dev stop`. `founders` is the number of nodes that bootstrapped the cluster; the others joined later.
record DevClusterFile(int founders, List<DevNode> nodes) {
    static final String NAME = "cluster.json";

    DevClusterFile {
        nodes = List.copyOf(nodes);
    }

    /// Empty when there is no cluster in `directory`.
    static Optional<DevClusterFile> read(Path directory) {
        Path file = directory.resolve(NAME);
        try {
            return Files.exists(file) ? Optional.of(parse(TextFile.read(file))) : Optional.empty();
        } catch (IOException e) {
            throw new Failure("cannot read " + e.getMessage(), e);
        } catch (Failure | IllegalArgumentException e) {
            throw new Failure(
                    "cannot read " + file + ": " + e.getMessage()
                            + "; restore the file that `chronik dev cluster` wrote, or use another --dir",
                    e);
        }
    }

    static DevClusterFile parse(String json) {
        JsonObject root = JsonObject.parse(json);
        if (root.find("nodes").isEmpty()) throw new Failure("nodes is missing");
        List<DevNode> nodes = new ArrayList<>();
        for (JsonObject node : root.objects("nodes")) {
            nodes.add(new DevNode(
                    (int) number(node, "id", Integer.MAX_VALUE),
                    node.text("kafka"),
                    node.text("internal"),
                    node.text("http"),
                    node.text("directory"),
                    number(node, "pid", Long.MAX_VALUE),
                    number(node, "startedMs", Long.MAX_VALUE)));
        }
        return new DevClusterFile((int) number(root, "founders", Integer.MAX_VALUE), nodes);
    }

    private static long number(JsonObject object, String name, long max) {
        return object.number(name, -max, max).orElseThrow(() -> new Failure(name + " is missing"));
    }

    /// Replaces the file atomically.
    void write(Path directory) {
        try {
            Path file = directory.resolve(NAME);
            Path fresh = directory.resolve(NAME + ".new");
            Files.writeString(fresh, Json.line(this) + "\n");
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new Failure("cannot write " + directory.resolve(NAME) + ": " + e.getMessage(), e);
        }
    }

    List<DevNode> running() {
        return nodes.stream().filter(node -> node.process().isPresent()).toList();
    }

    String bootstrap() {
        return String.join(",", nodes.stream().map(DevNode::kafka).toList());
    }
}
