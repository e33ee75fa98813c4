package io.chronik.cli.segment;

import io.chronik.commands.client.BaseCommand;
import io.chronik.commands.output.Output;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik log dump`. It only reads files, so it is safe to use on a running node.
@Command(
        name = "dump",
        description = {
            "Print a partition's files (.log, .index, .timeindex) and verify every batch.",
            "Includes the newest records of a running or killed node, from its commit journal.",
            "Exits with 1 if it finds corruption."
        },
        footer = {
            "",
            "Examples:",
            "  chronik log dump chronik-data/partitions/*-0/00000000000000000000.log",
            "  chronik log dump --records 00000000000000000000.log",
            "  chronik log dump 00000000000000000000.timeindex -o json",
        })
final class LogDump extends BaseCommand {
    @Mixin
    private final Output output = new Output();

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "Segment or index files from a partition's directory.")
    private List<Path> files = List.of();

    @Option(
            names = {"-r", "--records"},
            description = "Also print each record.")
    private boolean records;

    @Option(names = "--share-state", description = "Also print each record, and decode those of __share_group_state.")
    private boolean shareState;

    @Override
    public Integer call() {
        boolean intact = true;
        for (Path file : files) {
            if (files.size() > 1 && !output.isJson()) {
                output.out().println(file);
            }
            intact &= dump(file);
        }
        output.out().flush();
        return intact ? 0 : 1;
    }

    private boolean dump(Path file) {
        try {
            if (Files.isDirectory(file)) {
                throw new Failure(file + " is a directory; pass the files in it, such as " + file.resolve("*.log"));
            }
            String name = file.getFileName().toString();
            if (name.endsWith(".timeindex")) {
                return IndexDump.ofTimes(file, output);
            }
            if (name.endsWith(".index")) {
                return IndexDump.ofOffsets(file, output);
            }
            return new SegmentDump(file, output, records || shareState, shareState).run();
        } catch (NoSuchFileException e) {
            throw new Failure("file " + file + " does not exist", e);
        } catch (IOException e) {
            throw new Failure("cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
