package io.chronik.log.disk.linux;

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

/// The libc functions and system calls that Java has no API for. They are linked on first use, which takes tens of
/// milliseconds. Linux only. Thread-safe.
public final class LinuxCalls {
    private static final Logger LOG = LoggerFactory.getLogger(LinuxCalls.class);

    /// These flags have the same value on x86 and ARM, unlike O_DIRECTORY.
    private static final int READ_ONLY = 0x80000; // O_RDONLY | O_CLOEXEC

    private static final String PROCESSOR = System.getProperty("os.arch", "");
    private static final int READ_WRITE = 0x80002; // O_RDWR | O_CLOEXEC
    private static final int DIRECT_ON_X86 = 0x4000;
    private static final int DIRECT_ON_ARM = 0x10000;
    private static final int EINTR = 4;
    private static final int MAX_TEXT_BYTES = 1_000;
    public static final int POSIX_FADV_WILLNEED = 3;
    public static final int POSIX_FADV_DONTNEED = 4;

    /// The charset in which Java decodes libc's strings.
    public static final Charset TEXT =
            Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), StandardCharsets.UTF_8);

    /// The libc functions.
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

    /// Empty if this is not 64-bit Linux, or a sandbox forbids native calls.
    public static Optional<LinuxCalls> here() {
        return Linked.CALLS;
    }

    public static LinuxCalls required() throws IOException {
        return here().orElseThrow(() -> new IOException("native calls are unavailable"));
    }

    /// System calls that are made by number, because libc has no wrapper for most of them.
    public enum Numbered {
        PREAD(17, 67),
        PWRITE(18, 68),
        MADVISE(28, 233),
        FALLOCATE(285, 47),
        IO_SETUP(206, 0),
        IO_DESTROY(207, 1),
        IO_SUBMIT(209, 2),
        IO_GETEVENTS(208, 4),
        SCHED_SETATTR(314, 274),
        SCHED_GETATTR(315, 275),
        CACHESTAT(451, 451);

        private final int onX86;
        private final int onArm;

        Numbered(int onX86, int onArm) {
            this.onX86 = onX86;
            this.onArm = onArm;
        }
    }

    /// Each signature takes time to link, so all functions share one. On 64-bit platforms, integers and pointers
    /// are passed in the same registers, and surplus arguments are harmless.
    private static final class AnyFunction {
        @SuppressWarnings("restricted") // See above.
        static final MethodHandle CALL = Linker.nativeLinker()
                .downcallHandle(
                        FunctionDescriptor.of(
                                JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                        Linker.Option.captureCallState("errno"),
                        Linker.Option.firstVariadicArg(1));

        /// The layout that receives `errno` after a call.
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
                        .log("native calls are unavailable, so there is no syncfs; files are fsynced one by one");
                return Optional.empty();
            }
        }
    }

    private LinuxCalls() {
        SymbolLookup symbols = Linker.nativeLinker().defaultLookup();
        for (Function each : Function.values())
            addresses.put(each, symbols.findOrThrow(each.name().toLowerCase(Locale.ROOT)));
        // free(NULL) does nothing, but fails here if native calls are forbidden.
        var _ = invoke(Function.FREE, 0, 0, 0, 0);
    }

    /// The message for an errno in the process's locale, which is what Java puts into its exceptions.
    @SuppressWarnings("restricted") // It ends before.
    public String errorText(int number) {
        long text = invoke(Function.STRERROR, number, 0, 0, 0);
        return MemorySegment.ofAddress(text).reinterpret(MAX_TEXT_BYTES).getString(0, TEXT);
    }

    /// Allocates memory that is not resident until it is touched, unlike a direct buffer. It is freed when it
    /// becomes unreachable.
    @SuppressWarnings("restricted") // It has that size.
    public MemorySegment allocate(long bytes, long alignment) throws IOException {
        long address = invoke(Function.ALIGNED_ALLOC, alignment, bytes, 0, 0);
        if (address == 0) throw new IOException("no memory for " + bytes + " bytes");
        return MemorySegment.ofAddress(address).reinterpret(bytes, Arena.ofAuto(), _ -> {
            var _ = invoke(Function.FREE, address, 0, 0, 0);
        });
    }

    /// Opens a file or directory for reading.
    public int open(Path path) throws IOException {
        return open(path, READ_ONLY);
    }

    /// Opens a file for direct I/O.
    public int openDirect(Path path) throws IOException {
        return open(path, READ_WRITE | ofProcessor(DIRECT_ON_X86, DIRECT_ON_ARM));
    }

    private static int ofProcessor(int onX86, int onArm) throws IOException {
        return switch (PROCESSOR) {
            case "amd64" -> onX86;
            case "aarch64" -> onArm;
            default -> throw new IOException("not supported on " + PROCESSOR);
        };
    }

    private int open(Path path, int flags) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            long name = arena.allocateFrom(path.toString(), TEXT).address();
            return call(Function.OPEN, Function.OPEN, path, name, flags, 0, 0, 0);
        }
    }

    public void syncFileSystem(int descriptor, Path path) throws IOException {
        call(Function.SYNCFS, descriptor, path);
    }

    public void syncData(int descriptor, Path path) throws IOException {
        call(Function.FDATASYNC, descriptor, path);
    }

    public void close(int descriptor, Path path) throws IOException {
        call(Function.CLOSE, descriptor, path);
    }

    /// Advises the kernel on caching [from, to) of the file. It drops no dirty pages. The result is
    /// ignored, because some file systems and sandboxes reject the call.
    public void advise(int descriptor, long from, long to, int advice) {
        var _ = invoke(Function.POSIX_FADVISE, descriptor, from, to - from, advice);
    }

    /// Makes a system call whose fifth argument, if it has one, is 0. `path` is for the error message.
    public int call(Numbered which, Path path, long first, long second, long third, long fourth) throws IOException {
        return call(Function.SYSCALL, which, path, ofProcessor(which.onX86, which.onArm), first, second, third, fourth);
    }

    private void call(Function function, int descriptor, Path path) throws IOException {
        var _ = call(function, function, path, descriptor, 0, 0, 0, 0);
    }

    /// Calls a function that returns a negative `int` on failure. `name` and `path` are for the error message.
    private int call(Function function, Enum<?> name, Path path, long a, long b, long c, long d, long e)
            throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(AnyFunction.STATE);
            while (true) {
                int result = (int) invoke(function, state, a, b, c, d, e);
                if (result >= 0) return result;
                int error = state.get(JAVA_INT, AnyFunction.ERRNO_AT);
                // Retry after EINTR, except for close, which has closed the descriptor anyway.
                if (error != EINTR)
                    throw new IOException(
                            name.name().toLowerCase(Locale.ROOT) + " of " + path + " failed: errno " + error);
                if (function == Function.CLOSE) return 0;
            }
        }
    }

    /// Calls a function whose errno is not needed.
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
