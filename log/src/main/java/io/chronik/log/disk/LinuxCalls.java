package io.chronik.log.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The calls of the C library that Java has no method for. Linked when the first of them is needed, which takes some
/// tens of milliseconds; on Linux only. Any thread.
final class LinuxCalls {
    private static final Logger LOG = LoggerFactory.getLogger(LinuxCalls.class);

    /// The same on x86 and ARM, which O_DIRECTORY is not.
    private static final int READ_ONLY = 0x80000; // O_RDONLY | O_CLOEXEC

    private static final String PROCESSOR = System.getProperty("os.arch", "");
    private static final int WRITE_ONLY = 0x80001; // O_WRONLY | O_CLOEXEC
    private static final int DIRECT_ON_X86 = 0x4000;
    private static final int DIRECT_ON_ARM = 0x10000;
    private static final int EINTR = 4;
    private static final int MAX_TEXT_BYTES = 1_000;
    private static final int POSIX_FADV_DONTNEED = 4;

    /// How Java reads the library's texts.
    static final Charset TEXT =
            Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), StandardCharsets.UTF_8);

    /// The functions of the library.
    private enum Function {
        SYNCFS,
        FDATASYNC,
        POSIX_FADVISE,
        OPEN,
        CLOSE,
        STRERROR,
        ALIGNED_ALLOC,
        FREE,
        SYSCALL
    }

    private final Map<Function, MemorySegment> addresses = new EnumMap<>(Function.class);

    /// Empty where the platform does not have them or does not let us: not Linux, or forbidden by a sandbox.
    static Optional<LinuxCalls> here() {
        return Linked.CALLS;
    }

    /// Calls of the kernel that are made by their number, as the C library has no function for most of them.
    enum Numbered {
        MADVISE(28, 233),
        FALLOCATE(285, 47),
        IO_SETUP(206, 0),
        IO_DESTROY(207, 1),
        IO_SUBMIT(209, 2),
        IO_GETEVENTS(208, 4),
        SCHED_SETATTR(314, 274),
        SCHED_GETATTR(315, 275);

        private final int onX86;
        private final int onArm;

        Numbered(int onX86, int onArm) {
            this.onX86 = onX86;
            this.onArm = onArm;
        }
    }

    /// Linking takes its time for each signature, so all functions are called by the same: on 64 bits their numbers and
    /// pointers travel in the same registers, and those that a function does not take do no harm.
    private static final class AnyFunction {
        @SuppressWarnings("restricted") // See above.
        static final MethodHandle CALL = Linker.nativeLinker()
                .downcallHandle(
                        FunctionDescriptor.of(
                                JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                        Linker.Option.captureCallState("errno"),
                        Linker.Option.firstVariadicArg(1));

        /// Where `errno` is after a call.
        static final StructLayout STATE = Linker.Option.captureStateLayout();

        static final long ERRNO_AT = STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
    }

    private static final class Linked {
        static final Optional<LinuxCalls> CALLS = link();

        private static Optional<LinuxCalls> link() {
            if (!System.getProperty("os.name", "").equals("Linux") || ADDRESS.byteSize() != Long.BYTES)
                return Optional.empty();
            try {
                return Optional.of(new LinuxCalls());
            } catch (RuntimeException | LinkageError forbidden) {
                LOG.atWarn()
                        .addKeyValue(
                                "cause",
                                Objects.requireNonNullElse(forbidden.getCause(), forbidden)
                                        .getMessage())
                        .log("no syncfs here: files are synced one by one");
                return Optional.empty();
            }
        }
    }

    private LinuxCalls() {
        SymbolLookup symbols = Linker.nativeLinker().defaultLookup();
        for (Function each : Function.values())
            addresses.put(each, symbols.findOrThrow(each.name().toLowerCase(Locale.ROOT)));
        // Does nothing: who may not call at all learns it here.
        var _ = invoke(Function.FREE, 0, 0, 0, 0);
    }

    /// What the C library says for an errno, in the language of the process: as Java puts it into its exceptions.
    @SuppressWarnings("restricted") // It ends before.
    String errorText(int number) {
        long text = invoke(Function.STRERROR, number, 0, 0, 0);
        return MemorySegment.ofAddress(text).reinterpret(MAX_TEXT_BYTES).getString(0, TEXT);
    }

    /// Memory that takes none before it is touched, unlike Java's. It is freed when nothing refers to it.
    @SuppressWarnings("restricted") // It has that size.
    MemorySegment allocate(long bytes, long alignment) throws IOException {
        long address = invoke(Function.ALIGNED_ALLOC, alignment, bytes, 0, 0);
        if (address == 0) throw new IOException("no memory for " + bytes + " bytes");
        return MemorySegment.ofAddress(address).reinterpret(bytes, Arena.ofAuto(), _ -> {
            var _ = invoke(Function.FREE, address, 0, 0, 0);
        });
    }

    /// To read, a file or a directory.
    int open(Path path) throws IOException {
        return open(path, READ_ONLY);
    }

    /// To write past the page cache.
    int openDirect(Path path) throws IOException {
        return open(path, WRITE_ONLY | ofProcessor(DIRECT_ON_X86, DIRECT_ON_ARM));
    }

    private static int ofProcessor(int onX86, int onArm) throws IOException {
        return switch (PROCESSOR) {
            case "amd64" -> onX86;
            case "aarch64" -> onArm;
            default -> throw new IOException("not made for " + PROCESSOR);
        };
    }

    private int open(Path path, int flags) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            long name = arena.allocateFrom(path.toString(), TEXT).address();
            return call(Function.OPEN, Function.OPEN, path, name, flags, 0, 0, 0);
        }
    }

    void syncFileSystem(int descriptor, Path path) throws IOException {
        call(Function.SYNCFS, descriptor, path);
    }

    void syncData(int descriptor, Path path) throws IOException {
        call(Function.FDATASYNC, descriptor, path);
    }

    void close(int descriptor, Path path) throws IOException {
        call(Function.CLOSE, descriptor, path);
    }

    /// Tells the kernel that nobody needs [from, to) of the file in memory. Pages that are not on disk yet stay. Some
    /// file systems and sandboxes refuse, and nothing depends on the answer.
    void dropCached(int descriptor, long from, long to) {
        var _ = invoke(Function.POSIX_FADVISE, descriptor, from, to - from, POSIX_FADV_DONTNEED);
    }

    /// A fifth argument is 0. `path` is what it is about.
    int call(Numbered which, Path path, long first, long second, long third, long fourth) throws IOException {
        return call(Function.SYSCALL, which, path, ofProcessor(which.onX86, which.onArm), first, second, third, fourth);
    }

    private void call(Function function, int descriptor, Path path) throws IOException {
        var _ = call(function, function, path, descriptor, 0, 0, 0, 0);
    }

    /// Of a function that returns an `int`, and less than 0 when it has failed. `name` and `path` say what has.
    private int call(Function function, Enum<?> name, Path path, long a, long b, long c, long d, long e)
            throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(AnyFunction.STATE);
            while (true) {
                int result = (int) invoke(function, state, a, b, c, d, e);
                if (result >= 0) return result;
                int error = state.get(JAVA_INT, AnyFunction.ERRNO_AT);
                // A signal came before it has begun; but a descriptor is closed all the same.
                if (error != EINTR)
                    throw new IOException(
                            name.name().toLowerCase(Locale.ROOT) + " of " + path + " failed: errno " + error);
                if (function == Function.CLOSE) return 0;
            }
        }
    }

    /// Of a function that has no errno.
    private long invoke(Function function, long a, long b, long c, long d) {
        try (Arena arena = Arena.ofConfined()) {
            return invoke(function, arena.allocate(AnyFunction.STATE), a, b, c, d, 0);
        }
    }

    private long invoke(Function function, MemorySegment state, long a, long b, long c, long d, long e) {
        try {
            return (long) AnyFunction.CALL.invokeExact(addresses.get(function), state, a, b, c, d, e, 0L);
        } catch (RuntimeException | Error thrown) {
            throw thrown;
        } catch (Throwable thrown) {
            throw new IllegalStateException(thrown);
        }
    }
}
