package io.chronik.server.sentinel;

import io.chronik.server.sentinel.SocketTable.State;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/// The connections and listening sockets that another process has on some local ports. Needs the permission to
/// ptrace that process.
final class ClientSockets {
    /// More than a listener's backlog can hold.
    private static final int REFUSED_AT_ONCE = 10_000;

    private final SocketCalls calls;
    private final long pid;
    private final int process;
    private final Set<Integer> ports;
    /// Our own descriptors of the process's listeners, from [#end] until [#release].
    private final List<Integer> listeners = new ArrayList<>();

    private record Found(int descriptor, long inode, State state) {}

    ClientSockets(SocketCalls calls, long pid, Set<Integer> ports) throws IOException {
        this.calls = calls;
        this.pid = pid;
        this.process = calls.openProcess(pid);
        this.ports = ports;
    }

    /// Tests the permission by duplicating the descriptor of a listener and closing it.
    ///
    /// @throws IOException if that is not permitted, or there is no listener
    void tryOut() throws IOException {
        for (Found found : find()) {
            if (found.state == State.LISTENING && copied(found)) {
                release();
                return;
            }
        }
        throw new IOException("process " + pid + " does not listen at " + ports);
    }

    private boolean copied(Found found) throws IOException {
        OptionalInt copy = copy(found);
        copy.ifPresent(listeners::add);
        return copy.isPresent();
    }

    /// Shuts down the connections, and keeps the listeners for [#refuse]. Returns the number of connections.
    int end() throws IOException {
        release();
        int ended = 0;
        for (Found found : find()) {
            switch (found.state) {
                case LISTENING -> {
                    var _ = copied(found);
                }
                case ESTABLISHED -> {
                    OptionalInt connection = copy(found);
                    if (connection.isEmpty()) continue;
                    if (calls.shutdown(connection.getAsInt())) ended++;
                    calls.close(connection.getAsInt());
                }
            }
        }
        return ended + refuse();
    }

    /// Closes the connections in the accept backlog, which the kernel has completed for a process that will not
    /// respond. Returns how many there were.
    int refuse() {
        int refused = 0;
        for (int listener : listeners) {
            while (refused < REFUSED_AT_ONCE && calls.refuse(listener)) refused++;
        }
        return refused;
    }

    /// The descriptors to poll: when one is readable, [#refuse] has work to do.
    List<Integer> listeners() {
        return List.copyOf(listeners);
    }

    /// Closes our descriptors of the listeners.
    void release() {
        listeners.forEach(calls::close);
        listeners.clear();
    }

    private List<Found> find() throws IOException {
        SocketTable table = SocketTable.of(pid, ports);
        String[] descriptors = new File("/proc/" + pid + "/fd").list();
        if (descriptors == null) throw new IOException("/proc/" + pid + "/fd cannot be read");
        List<Found> found = new ArrayList<>();
        for (String descriptor : descriptors) {
            long inode = inode(Long.toString(pid), descriptor);
            Optional<State> state = table.state(inode);
            if (state.isPresent()) found.add(new Found(Integer.parseInt(descriptor), inode, state.get()));
        }
        return found;
    }

    /// Empty if the descriptor now refers to another socket.
    private OptionalInt copy(Found found) throws IOException {
        OptionalInt copy = calls.copy(process, found.descriptor);
        if (copy.isEmpty() || inode("self", Integer.toString(copy.getAsInt())) == found.inode) return copy;
        calls.close(copy.getAsInt());
        return OptionalInt.empty();
    }

    /// The inode of the socket behind a descriptor, or -1.
    private static long inode(String process, String descriptor) {
        String target;
        try {
            target = Files.readSymbolicLink(Path.of("/proc/" + process + "/fd/" + descriptor))
                    .toString();
        } catch (IOException closedMeanwhile) {
            return -1;
        }
        String prefix = "socket:[";
        if (!target.startsWith(prefix)) return -1;
        return Long.parseLong(target, prefix.length(), target.length() - 1, 10);
    }
}
