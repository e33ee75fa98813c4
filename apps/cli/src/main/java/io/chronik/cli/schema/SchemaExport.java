package io.chronik.cli.schema;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.migration.ExportFile;
import io.chronik.admin.schema.migration.RegistrySnapshot;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik schema export`.
@Command(
        name = "export",
        description = {
            "Write all schemas, configs and modes to a file that `chronik schema import` reads.",
            "The file has one JSON object per line. Subjects that you may not list are not included."
        },
        footer = {
            "",
            "Examples:",
            "  chronik schema export schemas.jsonl",
            "  chronik schema export | gzip > schemas.gz"
        })
final class SchemaExport extends RegistryCommand {
    private record Result(String file, int versions) {}

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "The file to write (default: standard output).")
    private @Nullable Path file;

    @Override
    int run(RegistryClient client) {
        RegistrySnapshot snapshot = RegistrySnapshot.read(client);
        List<String> lines = ExportFile.lines(snapshot).toList();
        if (file == null || file.toString().equals("-")) {
            lines.forEach(output.out()::println);
            if (output.out().checkError()) throw new Failure("cannot write to standard output");
            return 0;
        }
        write(file, lines);
        Result result = new Result(file.toString(), snapshot.versions().size());
        output.show(result, out -> out.println("Exported " + result.versions + " versions to " + result.file));
        return 0;
    }

    private static void write(Path file, List<String> lines) {
        try {
            Files.write(file, lines);
        } catch (NoSuchFileException e) {
            throw new Failure("cannot write " + file + ": the directory does not exist", e);
        } catch (AccessDeniedException e) {
            throw new Failure("cannot write " + file + ": permission denied", e);
        } catch (IOException e) {
            throw new Failure("cannot write the export: " + e.getMessage(), e);
        }
    }
}
