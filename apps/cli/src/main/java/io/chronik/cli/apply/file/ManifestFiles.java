package io.chronik.cli.apply.file;

import io.chronik.host.text.TextFile;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.disk.SystemError;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds and reads the files of `chronik apply`.
public final class ManifestFiles {
    private static final Pattern EXTENSION = Pattern.compile("(?i).*\\.(ya?ml|json|jsonl|ndjson)");
    private static final Pattern JSON_START = Pattern.compile("[\\s\\[]*\\{\\s*\"");

    private ManifestFiles() {}

    /// @param paths files, directories, or `-` for standard input
    public static DeclaredState read(List<Path> paths) {
        try {
            Map<Path, List<Tree>> files = new LinkedHashMap<>();
            for (Path path : paths)
                for (Path file : filesOf(path)) if (!files.containsKey(file)) files.put(file, entriesOf(file));
            Set<Path> schemas = new HashSet<>();
            files.forEach((file, entries) -> entries.forEach(entry -> {
                if (entry instanceof Tree.Mapping mapping
                        && mapping.fields().get("schemaFile") instanceof Tree.Scalar name)
                    schemas.add(
                            file.resolveSibling(name.text()).toAbsolutePath().normalize());
            }));
            ManifestReader reader = new ManifestReader();
            files.forEach((file, entries) -> {
                if (!schemas.contains(file.toAbsolutePath().normalize()))
                    entries.forEach(entry -> reader.add(entry, file));
            });
            return reader.manifest();
        } catch (IOException e) {
            throw new Failure("cannot read " + SystemError.describe(e), e);
        }
    }

    private static List<Path> filesOf(Path path) throws IOException {
        List<Path> files = Files.isDirectory(path) ? filesUnder(path) : List.of(path);
        if (files.isEmpty()) throw new Failure(path + " has no .yaml, .yml or .json file");
        return files;
    }

    /// Hidden names are left out: `.git`, and the second copy of each file in a mounted ConfigMap.
    private static List<Path> filesUnder(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> listed = Files.list(directory)) {
            for (Path path : listed.sorted().toList()) {
                String name = path.getFileName().toString();
                if (name.startsWith(".")) continue;
                // `--prune` would delete the entries of a folder that is skipped because it cannot be reached.
                if (FileDisk.attributes(path)
                        .filter(BasicFileAttributes::isDirectory)
                        .isPresent()) files.addAll(filesUnder(path));
                else if (EXTENSION.matcher(name).matches()) files.add(path);
            }
        }
        return files;
    }

    private static List<Tree> entriesOf(Path file) throws IOException {
        boolean isInput = file.toString().equals("-");
        String name = isInput ? "standard input" : file.toString();
        String text = (isInput ? TextFile.read(name, System.in) : TextFile.read(file))
                .replace("\r\n", "\n")
                .replace('\r', '\n');
        boolean isJson = EXTENSION.matcher(name).matches()
                ? !name.matches("(?i).*ml")
                : JSON_START.matcher(text).lookingAt();
        List<Tree> documents = isJson ? JsonTreeParser.parse(name, text) : YamlTrees.parse(name, text);
        // This is what a failed step of a pipeline leaves behind.
        if (text.isBlank()) throw new Failure(name + " is empty; to declare nothing, write []");
        return documents.stream()
                .filter(document -> !(document instanceof Tree.Null))
                .flatMap(document -> document.items().stream())
                .toList();
    }
}
