package io.chronik.junit.hosted;

import io.chronik.junit.bridge.Directories;
import io.chronik.junit.bridge.Hosted;
import io.chronik.junit.bridge.HostedCall;
import io.chronik.junit.bridge.Reply;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The child process. It serves [HostedCall]s until the test JVM ends, and then deletes the directory in its argument.
public final class HostMain {
    private static final int DELETE_ATTEMPTS = 20;

    private final Map<Long, Hosted> clusters = new ConcurrentHashMap<>();
    private final Path directory;
    private final ObjectOutputStream replies;

    private HostMain(Path directory, ObjectOutputStream replies) {
        this.directory = directory;
        this.replies = replies;
    }

    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        HostMain host = new HostMain(Path.of(arguments[0]), new ObjectOutputStream(System.out));
        System.setOut(System.err);
        Runtime.getRuntime().addShutdownHook(new Thread(host::end));
        try (var calls = new ObjectInputStream(System.in)) {
            while (calls.readObject() instanceof HostedCall call) new Thread(() -> host.send(host.serve(call))).start();
        } finally {
            host.end();
        }
    }

    private Reply serve(HostedCall call) {
        try {
            Hosted cluster = clusters.computeIfAbsent(
                    call.cluster(), id -> new HostedCluster(directory.resolve("cluster-" + id)));
            if (call.method().equals("close")) clusters.remove(call.cluster());
            Method method = Stream.of(Hosted.class.getMethods())
                    .filter(each -> each.getName().equals(call.method()))
                    .findFirst()
                    .orElseThrow();
            return new Reply(call.id(), method.invoke(cluster, call.arguments().toArray()), null);
        } catch (ReflectiveOperationException | RuntimeException | Error e) {
            Throwable cause = e instanceof InvocationTargetException thrown ? thrown.getTargetException() : e;
            boolean isExplained = cause instanceof RuntimeException && cause.getMessage() != null;
            return new Reply(call.id(), null, isExplained ? cause.getMessage() : cause.toString());
        }
    }

    private synchronized void send(Reply reply) {
        try {
            replies.reset();
            replies.writeObject(reply);
            replies.flush();
        } catch (IOException e) {
            end();
        }
    }

    /// Nobody needs the data, so the nodes are not stopped first. They may therefore add files during the deletion.
    private void end() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        for (int i = 0; i < DELETE_ATTEMPTS; i++) Directories.delete(directory);
        Runtime.getRuntime().halt(0);
    }
}
