package io.chronik.iceberg.child;

import io.chronik.admin.scan.ClusterSource;
import io.chronik.admin.scan.TopicSource;
import io.chronik.api.child.ChildAccess;
import io.chronik.api.child.ChildServer;
import io.chronik.host.isolation.Causes;
import io.chronik.iceberg.call.ChildCall;
import io.chronik.iceberg.call.StoreCall;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.objectstore.ObjectStore;
import io.chronik.protocol.Failure;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The main class of the child. Its argument is the node's `iceberg/` directory.
public final class IcebergChild implements ChildServer.Handler<ChildCall, ChildCall.Reply> {
    private final Path directory;
    private final Map<Long, Conversation> jobs = new ConcurrentHashMap<>();

    // Guarded by this object's monitor.
    private @Nullable ChildAccess access;
    private @Nullable TopicSource source;

    private IcebergChild(Path directory) {
        this.directory = directory;
    }

    public static void main(String[] arguments) {
        ChildServer.serve(ChildCall.PROTOCOL, () -> new IcebergChild(Path.of(arguments[0])));
    }

    @Override
    public ChildCall.Reply handle(ChildCall call) {
        Conversation conversation = jobs.computeIfAbsent(call.jobId(), _ -> new Conversation());
        switch (call) {
            case ChildCall.Start start ->
                Thread.ofPlatform().daemon().name("job").start(() -> run(start, conversation));
            case ChildCall.Continue next -> conversation.results.add(next.result());
        }
        ChildCall.Reply reply = take(conversation.replies);
        if (!(reply instanceof ChildCall.NeedsStore)) jobs.remove(call.jobId());
        return reply;
    }

    private void run(ChildCall.Start start, Conversation conversation) {
        try {
            conversation.end(
                    new JobRunner(directory, source(start.access()), start.limits(), start.roomBytes(), conversation)
                            .run(start.job()));
        } catch (Failure | TableStopped | UncheckedIOException e) {
            conversation.end(new ChildCall.Failed(String.valueOf(e.getMessage()), e instanceof TableStopped));
        } catch (RuntimeException | Error e) {
            conversation.end(new ChildCall.Failed(Causes.describe(e), false));
            throw e;
        }
    }

    /// A job that still uses the former keys fails, and is repeated.
    private synchronized TopicSource source(ChildAccess wanted) {
        if (source == null || !wanted.equals(access)) {
            if (source != null) source.close();
            access = wanted;
            source = new ClusterSource(wanted.clientProperties());
        }
        return source;
    }

    private static <T> T take(BlockingQueue<T> queue) {
        while (true) {
            try {
                return queue.take();
            } catch (InterruptedException _) {
                // Giving up would hand this call's result to the next one.
            }
        }
    }

    /// Passes a job's calls to the node, one at a time. The library makes them on several threads.
    private static final class Conversation implements StoreCall.Store {
        private final BlockingQueue<ChildCall.Reply> replies = new ArrayBlockingQueue<>(1);
        private final BlockingQueue<Optional<ObjectStore.Listing>> results = new ArrayBlockingQueue<>(1);
        private boolean hasEnded;

        @Override
        public synchronized ObjectStore.Listing call(StoreCall call) {
            if (hasEnded) throw new Failure("the job has ended");
            replies.add(new ChildCall.NeedsStore(call));
            return take(results).orElseThrow(() -> new Failure("a request to the object store has failed"));
        }

        synchronized void end(ChildCall.Reply reply) {
            hasEnded = true;
            replies.add(reply);
        }
    }
}
