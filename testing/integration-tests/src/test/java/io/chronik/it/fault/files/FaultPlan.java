package io.chronik.it.fault.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Damages one file of each group in a data directory, and chooses the cases that have been tried least.
final class FaultPlan {
    /// Of larger files, such as the preallocated commit journal, only the start is kept.
    private static final int MAX_COPY_BYTES = 4 << 20;
    /// Tried first, so that a short run has them.
    private static final Pattern VITAL =
            Pattern.compile(".*(N\\.log|quorum-state|node\\.properties|node\\.key|commit-journal)");

    private final Map<Path, byte[]> older = new HashMap<>();
    private final Map<Object, Integer> tries = new HashMap<>();
    /// Alternates, so that both sealed and active segments are hit.
    private boolean newestFirst;

    private record Fault(Path file, FileKind kind, Harm harm, String situation) {
        List<Object> exactCase() {
            return List.of(kind.name(), harm, situation);
        }

        List<Object> inRole() {
            return List.of(kind.name(), harm, situation.endsWith("leader"));
        }

        List<Object> harmOfKind() {
            return List.of(kind.name(), harm);
        }
    }

    /// Takes the copies that are later put back.
    void remember(Path dataDir) throws IOException {
        for (Path file : files(dataDir)) {
            try (InputStream in = Files.newInputStream(file)) {
                older.put(file, in.readNBytes(MAX_COPY_BYTES));
            } catch (NoSuchFileException deleted) {
                older.remove(file);
            }
        }
    }

    /// Returns what was done. `situation` names the moment and the node's role for a [FileKind#group].
    List<String> damage(Path dataDir, UnaryOperator<String> situation) throws IOException {
        Map<String, List<Fault>> groups = new TreeMap<>();
        for (Path file : files(dataDir)) {
            FileKind.of(dataDir.relativize(file)).ifPresent(kind -> {
                for (Harm harm : Harm.values())
                    groups.computeIfAbsent(kind.group(), _ -> new ArrayList<>())
                            .add(new Fault(file, kind, harm, situation.apply(kind.group())));
            });
        }
        List<String> done = new ArrayList<>();
        for (List<Fault> group : groups.values()) {
            group.forEach(possible -> tries.putIfAbsent(possible.inRole(), 0));
            Fault fault = Collections.min(group, leastTried());
            try {
                fault.harm.applyTo(fault.file, older.getOrDefault(fault.file, new byte[0]));
            } catch (NoSuchFileException deleted) {
                continue;
            }
            for (Object key :
                    List.of(fault.inRole(), fault.exactCase(), fault.harmOfKind(), fault.kind.name(), fault.harm))
                tries.merge(key, 1, Integer::sum);
            done.add(fault.harm + " " + dataDir.relativize(fault.file) + " " + fault.situation);
        }
        return done;
    }

    /// Of the combinations of kind, harm and role that have been possible.
    long untriedCount() {
        return tries.values().stream().filter(count -> count == 0).count();
    }

    private Comparator<Fault> leastTried() {
        return byTries(Fault::inRole)
                .thenComparing(byTries(Fault::exactCase))
                .thenComparing(byTries(Fault::harmOfKind))
                .thenComparing(byTries(fault -> fault.kind.name()))
                .thenComparing(fault -> !VITAL.matcher(fault.kind.name()).matches())
                .thenComparing(byTries(Fault::harm));
    }

    private Comparator<Fault> byTries(Function<Fault, Object> key) {
        return Comparator.comparingInt(fault -> tries.getOrDefault(key.apply(fault), 0));
    }

    /// Unlike `Files.walk`, it tolerates files that a running node deletes meanwhile.
    private List<Path> files(Path path) {
        String[] names = path.toFile().list();
        if (names == null) return Files.isRegularFile(path) ? List.of(path) : List.of();
        List<Path> files = Stream.of(names)
                .sorted()
                .flatMap(name -> files(path.resolve(name)).stream())
                .toList();
        newestFirst = !newestFirst;
        return newestFirst ? files.reversed() : files;
    }
}
