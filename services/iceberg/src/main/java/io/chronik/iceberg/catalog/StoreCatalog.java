package io.chronik.iceberg.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.iceberg.state.Head;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.objectstore.Content;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.MalformedMessage;
import io.chronik.protocol.extension.RecordCodec;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/// Keeps the [Head] of each table in the object store, without conditional writes (`docs/design/iceberg.md`).
/// Thread-safe. Methods block, and throw a `Failure`.
///
///     iceberg/catalog/TABLE/TERM.term                   a committer has begun
///     iceberg/catalog/TABLE/TERM-NUMBER-CRC.proposal    a head that it wants to commit
///     iceberg/catalog/TABLE/TERM-NUMBER-CRC.commit      the same, after it has found no later term
public record StoreCatalog(NodeStore store) {
    private static final String ROOT = "iceberg/catalog/";
    private static final String TERM = ".term";
    private static final String PROPOSAL = ".proposal";
    private static final String COMMIT = ".commit";
    private static final Pattern KEY =
            Pattern.compile(ROOT + "[^/]+/" + TableKeys.TERM + "(\\.term|-[0-9]{12}-[0-9a-f]{8}\\.(proposal|commit))");

    /// A listing is not atomic, and must not miss both an object and the one that replaces it.
    private static final int KEPT = 4;

    private static final int READ_ATTEMPTS = 3;

    /// The committed heads by table, also those of dropped tables.
    ///
    /// @param onDamage is told of each head that cannot be read
    public SortedMap<String, Head> heads(Consumer<TableStopped> onDamage) {
        SortedMap<String, Head> heads = new TreeMap<>();
        list(ROOT).stream()
                .collect(Collectors.groupingBy(key -> key.substring(ROOT.length(), key.lastIndexOf('/'))))
                .forEach((table, keys) -> {
                    try {
                        newest(keys, COMMIT)
                                .flatMap(key -> read(key).or(() -> head(table)))
                                .ifPresent(head -> heads.put(table, head));
                    } catch (TableStopped e) {
                        onDamage.accept(e);
                    }
                });
        return heads;
    }

    /// A committed head, from which all later ones descend.
    public Optional<Head> head(String table) {
        if (!Topic.isValid(table)) return Optional.empty();
        for (int attempt = 0; attempt < READ_ATTEMPTS; attempt++) {
            Optional<String> key = newest(list(ROOT + table + "/"), COMMIT);
            Optional<Head> head = key.flatMap(this::read);
            if (key.isEmpty() || head.isPresent()) return head;
        }
        throw new Failure("the table " + table + " changes faster than the object store responds");
    }

    /// Ends all earlier terms. A proposal that their committers may count as committed is committed again.
    public Term begin(String table) {
        String prefix = ROOT + table + "/";
        long last = newest(list(prefix), "")
                .map(key -> Long.parseLong(key.substring(prefix.length(), key.indexOf('-', prefix.length()))))
                .orElse(0L);
        Term term = new Term(
                this,
                prefix,
                String.format(
                        Locale.ROOT, "%010d-%016x", last + 1, UUID.randomUUID().getLeastSignificantBits()));
        store.put(prefix + term.name + TERM, term.name.getBytes(UTF_8));
        List<String> keys = term.listIfCurrent();
        Optional<String> newest =
                keys.stream().filter(key -> !key.endsWith(TERM)).max(Comparator.naturalOrder());
        if (newest.isPresent()) term.commit(read(newest.get()).orElseThrow(StoreCatalog::deposed));
        else deleteOld(keys);
        return term;
    }

    /// One committer's right to change a table. After a failure, it must begin another. Not thread-safe.
    public static final class Term {
        private final StoreCatalog catalog;
        private final String prefix;
        private final String name;
        private long number;
        private @Nullable Head head;

        private Term(StoreCatalog catalog, String prefix, String name) {
            this.catalog = catalog;
            this.prefix = prefix;
            this.name = name;
        }

        public String name() {
            return name;
        }

        public Optional<Head> head() {
            return Optional.ofNullable(head);
        }

        /// A successor writes its term before it lists, and this lists after it has written its proposal. So one of
        /// them sees the other. If it throws, `next` may still be committed.
        public void commit(Head next) {
            byte[] bytes = RecordCodec.write(Head.class, next);
            String stem = String.format(Locale.ROOT, "%s%s-%012d-%s", prefix, name, ++number, checksum(bytes));
            catalog.store.put(stem + PROPOSAL, bytes);
            List<String> keys = listIfCurrent();
            catalog.store.put(stem + COMMIT, bytes);
            head = next;
            catalog.deleteOld(keys);
        }

        public void requireCurrent() {
            var _ = listIfCurrent();
        }

        public boolean isCurrent() {
            return isNewestIn(catalog.list(prefix));
        }

        /// A term's marker sorts after its other objects.
        private boolean isNewestIn(List<String> keys) {
            return !keys.isEmpty() && keys.getLast().equals(prefix + name + TERM);
        }

        private List<String> listIfCurrent() {
            List<String> keys = catalog.list(prefix);
            if (!isNewestIn(keys)) throw deposed();
            return keys;
        }
    }

    private static Failure deposed() {
        return new Failure("another node has taken over the table");
    }

    /// A proposal and its commit are copies of each other. Empty if both have been deleted.
    private Optional<Head> read(String key) {
        String stem = key.substring(0, key.lastIndexOf('.'));
        String problem = null;
        for (String kind : List.of(COMMIT, PROPOSAL)) {
            Optional<byte[]> bytes = store.find(stem + kind);
            if (bytes.isEmpty()) continue;
            problem = "its checksum is wrong; delete it and its copy to continue from the commit before";
            try {
                if (stem.endsWith(checksum(bytes.get()))) return Optional.of(RecordCodec.read(Head.class, bytes.get()));
            } catch (MalformedMessage e) {
                problem = e.getMessage() + "; it needs a later release";
            }
        }
        if (problem != null) throw new TableStopped(store.url() + "/" + key + " cannot be read: " + problem);
        return Optional.empty();
    }

    private void deleteOld(List<String> keys) {
        store.delete(Stream.of(TERM, PROPOSAL, COMMIT)
                .flatMap(kind -> keys.reversed().stream()
                        .filter(key -> key.endsWith(kind))
                        .skip(KEPT))
                .toList());
    }

    private List<String> list(String prefix) {
        return store.list(prefix).stream().filter(KEY.asMatchPredicate()).toList();
    }

    private static Optional<String> newest(List<String> keys, String kind) {
        return keys.stream().filter(key -> key.endsWith(kind)).max(Comparator.naturalOrder());
    }

    private static String checksum(byte[] bytes) {
        return HexFormat.of().toHexDigits(Content.of(bytes).crc32c());
    }
}
