package io.chronik.it.sql;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Command;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Prerequisites;
import io.chronik.it.node.TempDirs;
import java.nio.file.Path;
import java.util.stream.Stream;

/// An empty PostgreSQL server on loopback.
final class PostgresServer implements AutoCloseable {
    private static final int NOT_INSTALLED = 3;

    private final Path directory = TempDirs.create("chronik-it-postgresql");
    private final int port = Ports.free(1);

    /// `settings` are `name=value`.
    PostgresServer(String... settings) {
        Command.Result result = run("start", settings);
        if (result.exitCode() == NOT_INSTALLED) Prerequisites.missing("Debian's package postgresql");
        result.expectSuccess();
    }

    int port() {
        return port;
    }

    String url() {
        return "postgresql://postgres@127.0.0.1:" + port + "/postgres";
    }

    private Command.Result run(String action, String... settings) {
        Stream<String> start = Stream.of("./postgresql.sh", action, directory.toString(), String.valueOf(port));
        return Command.run(
                Deadline.get(), Stream.concat(start, Stream.of(settings)).toList());
    }

    @Override
    public void close() {
        run("stop").expectSuccess();
        TempDirs.delete(directory);
    }
}
