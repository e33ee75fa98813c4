package io.chronik.log;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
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
    private static final Charset TEXT =
            Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), StandardCharsets.UTF_8);

    private static final Linker.Option ERRNO = Linker.Option.captureCallState("errno");
    private static final VarHandle ERRNO_VALUE =
            Linker.Option.captureStateLayout().varHandle(MemoryLayout.PathElement.groupElement("errno"));

    private final MethodHandle syncfs;
    private final MethodHandle fdatasync;
    private final MethodHandle fadvise;
    private final MethodHandle close;
    private final MethodHandle open;
    private final MethodHandle strerror;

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

    /// For a node that is busy, and linked when it is: no start waits for it.
    private static final class Later {
        static final MethodHandle SYSCALL = link(
                "syscall",
                FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                ERRNO,
                Linker.Option.firstVariadicArg(1));
        static final MethodHandle ALLOCATE =
                link("aligned_alloc", FunctionDescriptor.of(ADDRESS, JAVA_LONG, JAVA_LONG));
        static final MethodHandle FREE = link("free", FunctionDescriptor.ofVoid(ADDRESS));

        @SuppressWarnings("restricted") // As the others.
        private static MethodHandle link(String name, FunctionDescriptor signature, Linker.Option... options) {
            Linker linker = Linker.nativeLinker();
            return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature, options);
        }
    }

    private static final class Linked {
        static final Optional<LinuxCalls> CALLS = link();

        private static Optional<LinuxCalls> link() {
            if (!System.getProperty("os.name", "").equals("Linux")) return Optional.empty();
            try {
                return Optional.of(new LinuxCalls());
            } catch (RuntimeException | LinkageError forbidden) {
                LOG.atWarn()
                        .addKeyValue("cause", forbidden.getMessage())
                        .log("no syncfs here: files are synced one by one");
                return Optional.empty();
            }
        }
    }

    @SuppressWarnings("restricted") // Calls whose signatures are stable since decades.
    private LinuxCalls() {
        Linker linker = Linker.nativeLinker();
        SymbolLookup symbols = linker.defaultLookup();
        FunctionDescriptor ofDescriptor = FunctionDescriptor.of(JAVA_INT, JAVA_INT);
        syncfs = linker.downcallHandle(symbols.findOrThrow("syncfs"), ofDescriptor, ERRNO);
        fdatasync = linker.downcallHandle(symbols.findOrThrow("fdatasync"), ofDescriptor, ERRNO);
        close = linker.downcallHandle(symbols.findOrThrow("close"), ofDescriptor, ERRNO);
        fadvise = linker.downcallHandle(
                symbols.findOrThrow("posix_fadvise"),
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT));
        open = linker.downcallHandle(
                symbols.findOrThrow("open"),
                FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT),
                ERRNO,
                Linker.Option.firstVariadicArg(2));
        strerror = linker.downcallHandle(
                symbols.findOrThrow("strerror"),
                FunctionDescriptor.of(
                        ADDRESS.withTargetLayout(MemoryLayout.sequenceLayout(MAX_TEXT_BYTES, JAVA_BYTE)), JAVA_INT));
    }

    /// What the C library says for an errno, in the language of the process: as Java puts it into its exceptions.
    String errorText(int number) {
        return ((MemorySegment) invoke(strerror, number)).getString(0, TEXT);
    }

    /// Memory that takes none before it is touched, unlike Java's. It is freed when nothing refers to it.
    @SuppressWarnings("restricted") // It has that size.
    MemorySegment allocate(long bytes, long alignment) throws IOException {
        MemorySegment memory = (MemorySegment) invoke(Later.ALLOCATE, alignment, bytes);
        if (memory.address() == 0) throw new IOException("no memory for " + bytes + " bytes");
        return memory.reinterpret(bytes, Arena.ofAuto(), unused -> {
            var _ = invoke(Later.FREE, unused);
        });
    }

    /// For what is rare, and has no errno.
    private static Object invoke(MethodHandle function, Object... arguments) {
        try {
            return function.invokeWithArguments(arguments);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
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
        return call("open", path, state -> {
            try (Arena arena = Arena.ofConfined()) {
                return (int) open.invokeExact(state, arena.allocateFrom(path.toString(), TEXT), flags);
            }
        });
    }

    void syncFileSystem(int descriptor, Path path) throws IOException {
        var _ = call("syncfs", path, state -> (int) syncfs.invokeExact(state, descriptor));
    }

    void syncData(int descriptor, Path path) throws IOException {
        var _ = call("fdatasync", path, state -> (int) fdatasync.invokeExact(state, descriptor));
    }

    void close(int descriptor, Path path) throws IOException {
        var _ = call("close", path, state -> (int) close.invokeExact(state, descriptor));
    }

    /// Tells the kernel that nobody needs [from, to) of the file in memory. Pages that are not on disk yet stay. Some
    /// file systems and sandboxes refuse, and nothing depends on the answer.
    void dropCached(int descriptor, long from, long to, Path path) throws IOException {
        var _ = call("posix_fadvise", path, state ->
                (int) fadvise.invokeExact(descriptor, from, to - from, POSIX_FADV_DONTNEED));
    }

    private interface Call {
        int run(MemorySegment state) throws Throwable;
    }

    /// A fifth argument is 0. `path` is what it is about.
    int call(Numbered which, Path path, long first, long second, long third, long fourth) throws IOException {
        long number = ofProcessor(which.onX86, which.onArm);
        return call(which.name(), path, state ->
                (int) (long) Later.SYSCALL.invokeExact(state, number, first, second, third, fourth, 0L));
    }

    private static int call(String name, Path path, Call call) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
            while (true) {
                int result = call.run(state);
                if (result >= 0) return result;
                int error = (int) ERRNO_VALUE.get(state, 0L);
                // A signal came before it has begun; but a descriptor is closed all the same.
                if (error != EINTR) throw new IOException(name + " of " + path + " failed: errno " + error);
                if (name.equals("close")) return 0;
            }
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
