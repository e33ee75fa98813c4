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

/// The calls of Linux that the sentinel needs and Java has no method for. One thread.
final class SocketCalls {
    /// The same on all architectures. Called by number because C libraries have had names for them since 2022 only.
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

    /// A descriptor of the process, which goes on meaning that process.
    int openProcess(long pid) throws IOException {
        int opened = call("syscall", PIDFD_OPEN, pid, 0, 0);
        if (opened < 0) throw new IOException("pidfd_open failed: errno " + errno());
        return opened;
    }

    /// A descriptor of our own for what `descriptor` is in another process; empty when it is nothing there any more.
    OptionalInt copy(int process, int descriptor) throws IOException {
        int copy = call("syscall", PIDFD_GETFD, process, descriptor, 0);
        if (copy >= 0) return OptionalInt.of(copy);
        if (errno() == EBADF) return OptionalInt.empty();
        throw new IOException("pidfd_getfd failed: errno " + errno());
    }

    /// Waits up to `waitMs` until something can be read from or accepted at one of `descriptors`, and says at which; at
    /// none when the time is over, or earlier.
    boolean[] awaitReadable(List<Integer> descriptors, long waitMs) {
        boolean[] readable = new boolean[descriptors.size()];
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment set = arena.allocate((long) POLLFD_SIZE * descriptors.size(), JAVA_INT.byteAlignment());
            for (int i = 0; i < readable.length; i++) {
                set.set(JAVA_INT, (long) i * POLLFD_SIZE, descriptors.get(i));
                set.set(JAVA_SHORT, (long) i * POLLFD_SIZE + 4, POLLIN);
            }
            int found = call("poll", set.address(), readable.length, waitMs, 0);
            // An end of file and an error count: to read is to hear of them. So does a signal, as nothing.
            for (int i = 0; i < readable.length && found > 0; i++)
                readable[i] = set.get(JAVA_SHORT, (long) i * POLLFD_SIZE + 6) != 0;
        }
        return readable;
    }

    /// Takes and closes one connection that waits at a listening socket; false when none does. `listener` must be one
    /// that does not block.
    boolean refuse(int listener) {
        int connection = call("accept4", listener, 0, 0, SOCK_CLOEXEC);
        if (connection < 0) return false;
        close(connection);
        return true;
    }

    /// Both directions, for every process that has the socket. False when it is not connected any more.
    boolean shutdown(int socket) {
        return call("shutdown", socket, SHUT_RDWR, 0, 0) == 0;
    }

    void close(int descriptor) {
        var _ = call("close", descriptor, 0, 0, 0);
    }

    /// Away from the terminal: its signals are for the node.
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
