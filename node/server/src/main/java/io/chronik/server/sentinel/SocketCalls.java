package io.chronik.server.sentinel;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.OptionalInt;

/// The Linux system calls that the sentinel needs and Java lacks. Used by one thread.
final class SocketCalls {
    /// The call numbers are the same on all architectures. They are called by number, because C libraries have had
    /// wrappers only since 2022.
    private static final long PIDFD_OPEN = 434;

    private static final long PIDFD_GETFD = 438;
    private static final int EBADF = 9;
    private static final int SHUT_RDWR = 2;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final short POLLIN = 1;
    private static final int POLLFD_SIZE = 8; // int fd | short events | short revents

    private static final long ERRNO_AT =
            Linker.Option.captureStateLayout().byteOffset(MemoryLayout.PathElement.groupElement("errno"));

    private final SymbolLookup library = Linker.nativeLinker().defaultLookup();
    private final MemorySegment state = Arena.global().allocate(Linker.Option.captureStateLayout());

    /// Linking takes its time for each signature, beside a node that starts. On 64 bits this one fits all here.
    @SuppressWarnings("restricted") // Their numbers and pointers travel in the same registers.
    private final MethodHandle anyFunction = Linker.nativeLinker()
            .downcallHandle(
                    FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                    Linker.Option.captureCallState("errno"),
                    Linker.Option.firstVariadicArg(1));

    /// Opens a pidfd, which keeps referring to the same process even if its pid is reused.
    int openProcess(long pid) throws IOException {
        int opened = call("syscall", PIDFD_OPEN, pid, 0, 0);
        if (opened < 0) throw new IOException("pidfd_open failed: errno " + errno());
        return opened;
    }

    /// Duplicates `descriptor` of another process. Empty if it has been closed there.
    OptionalInt copy(int process, int descriptor) throws IOException {
        int copy = call("syscall", PIDFD_GETFD, process, descriptor, 0);
        if (copy >= 0) return OptionalInt.of(copy);
        if (errno() == EBADF) return OptionalInt.empty();
        throw new IOException("pidfd_getfd failed: errno " + errno());
    }

    /// Waits up to `waitMs` until one of `descriptors` is readable or has a connection to accept, and returns
    /// which. The result may be all false, even before the timeout.
    boolean[] awaitReadable(List<Integer> descriptors, long waitMs) {
        boolean[] readable = new boolean[descriptors.size()];
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment set = arena.allocate((long) POLLFD_SIZE * descriptors.size(), JAVA_INT.byteAlignment());
            for (int i = 0; i < readable.length; i++) {
                set.set(JAVA_INT, (long) i * POLLFD_SIZE, descriptors.get(i));
                set.set(JAVA_SHORT, (long) i * POLLFD_SIZE + 4, POLLIN);
            }
            int found = call("poll", set.address(), readable.length, waitMs, 0);
            // End of file and errors count as readable, because a read reports them. After a signal, nothing is
            // readable.
            for (int i = 0; i < readable.length && found > 0; i++)
                readable[i] = set.get(JAVA_SHORT, (long) i * POLLFD_SIZE + 6) != 0;
        }
        return readable;
    }

    /// Accepts and closes one pending connection, or returns false if there is none. `listener` must be
    /// non-blocking.
    boolean refuse(int listener) {
        int connection = call("accept4", listener, 0, 0, SOCK_CLOEXEC);
        if (connection < 0) return false;
        close(connection);
        return true;
    }

    /// Shuts down both directions, for every process that has the socket. False if it is no longer connected.
    boolean shutdown(int socket) {
        return call("shutdown", socket, SHUT_RDWR, 0, 0) == 0;
    }

    void close(int descriptor) {
        var _ = call("close", descriptor, 0, 0, 0);
    }

    /// Detaches from the terminal, whose signals are meant for the node.
    void leaveTerminal() {
        var _ = call("setsid", 0, 0, 0, 0);
    }

    private int errno() {
        return state.get(JAVA_INT, ERRNO_AT);
    }

    private int call(String function, long first, long second, long third, long fourth) {
        try {
            return (int)
                    (long) anyFunction.invokeExact(library.findOrThrow(function), state, first, second, third, fourth);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
