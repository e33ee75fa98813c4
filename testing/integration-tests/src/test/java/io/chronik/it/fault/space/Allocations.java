package io.chronik.it.fault.space;

import io.chronik.it.fault.Preloaded;
import io.chronik.it.node.FileTrees;
import io.chronik.it.node.NodeProcess;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;

/// Controls `allocations.c`, which fails the calls of a node and its children that allocate disk space. A *site* is
/// such a call with its path, as in `create partitions/ID-N/N.index`. Each site fails when it first occurs, and once
/// more in each [Pass].
final class Allocations {
    /// @param isPartial whether a write takes half of its bytes before it fails
    /// @param spellMs how long all sites fail after the one whose turn it is
    record Pass(boolean isPartial, int spellMs) {}

    /// The first fields of the library's `struct state`.
    private enum Field {
        ENABLED,
        ARMED,
        PASS,
        PARTIAL,
        SPELL_MS,
        FAILURES
    }

    private static final int STATE_BYTES = 32;
    private static final VarHandle INTS = MethodHandles.byteBufferViewVarHandle(int[].class, ByteOrder.nativeOrder());

    private final Path directory;
    private final Path library;
    private final ByteBuffer state;

    Allocations(Path directory) throws IOException {
        this.directory = directory;
        library = Preloaded.compile("allocations", directory);
        Files.createDirectory(directory.resolve("0"));
        Files.createDirectory(directory.resolve("names"));
        try (FileChannel file = FileChannel.open(
                Files.createFile(directory.resolve("state")), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            state = file.map(FileChannel.MapMode.READ_WRITE, 0, STATE_BYTES);
        }
    }

    NodeProcess under(NodeProcess node) {
        return node.environment("LD_PRELOAD", library.toString())
                .environment("ALLOCATIONS_CONTROL", directory.toString())
                .environment("ALLOCATIONS_PATH", node.dataDir().toString());
    }

    /// The appends to this topic become a site of their own, because they have their own writer.
    void name(Uuid topicId, String topic) throws IOException {
        Path link = directory.resolve("names").resolve(topicId.toString());
        if (!Files.isSymbolicLink(link)) Files.createSymbolicLink(link, Path.of(topic));
    }

    /// Lets one more site fail in the directory `area`, where from now on none does without that. A feature that fails
    /// again and again would pause for ever longer.
    void permit(String area) throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("areas").resolve(area))
                        .resolve("permit"),
                "");
    }

    void enable() {
        set(Field.ENABLED, 1);
    }

    void disable() {
        set(Field.ENABLED, 0);
    }

    void begin(Pass pass) throws IOException {
        set(Field.ARMED, 0);
        Files.createDirectory(directory.resolve(Integer.toString(get(Field.PASS) + 1)));
        set(Field.PARTIAL, pass.isPartial ? 1 : 0);
        set(Field.SPELL_MS, pass.spellMs);
        set(Field.PASS, get(Field.PASS) + 1);
    }

    /// The next site fails that has not had its turn in this pass.
    void failNext() {
        set(Field.ARMED, 1);
    }

    /// The sites that have failed in this pass, or before any pass all that have failed.
    SortedSet<String> failedInPass() {
        return sites(get(Field.PASS));
    }

    SortedSet<String> all() {
        return sites(0);
    }

    /// How many calls have failed.
    int failures() {
        return get(Field.FAILURES);
    }

    private SortedSet<String> sites(int pass) {
        SortedSet<String> sites = new TreeSet<>();
        for (Path mark : FileTrees.below(directory.resolve(Integer.toString(pass))))
            sites.add(mark.getFileName().toString().replace('|', '/'));
        return sites;
    }

    private int get(Field field) {
        return (int) INTS.getVolatile(state, offset(field));
    }

    private void set(Field field, int value) {
        INTS.setVolatile(state, offset(field), value);
    }

    @SuppressWarnings("EnumOrdinal") // The order is the layout.
    private static int offset(Field field) {
        return field.ordinal() * Integer.BYTES;
    }
}
