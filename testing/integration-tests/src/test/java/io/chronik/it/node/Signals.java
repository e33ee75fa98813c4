package io.chronik.it.node;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;

/// Calls kill(2) directly, which is a thousand times faster than running the `kill` program.
final class Signals {
    /// With their numbers on all common machines.
    enum Signal {
        CONT(18),
        STOP(19);

        private final int number;

        Signal(int number) {
            this.number = number;
        }
    }

    private static final MethodHandle KILL = kill();

    private Signals() {}

    @SuppressWarnings("restricted") // A call whose signature is stable.
    private static MethodHandle kill() {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow("kill"), FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    }

    static void send(Signal signal, long pid) {
        int result;
        try {
            result = (int) KILL.invokeExact((int) pid, signal.number);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
        if (result != 0) throw new AssertionError(signal + " does not reach process " + pid);
    }
}
