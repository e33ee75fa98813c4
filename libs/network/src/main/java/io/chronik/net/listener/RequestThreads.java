package io.chronik.net.listener;

import io.chronik.host.lane.ThreadCounts;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// The threads for request work that would take too long on an event loop: parsing a large frame, a handler whose cost
/// grows with the cluster, and encoding its response. A thread exists only while there is work. They are few, which
/// also bounds the number of large responses that are built at the same time.
///
/// The queue is bounded by what feeds it: the requests in flight of each connection.
final class RequestThreads implements Executor, AutoCloseable {
    private static final long IDLE_S = 30;

    private final ThreadPoolExecutor pool;

    private static final class RequestThread extends Thread {
        RequestThread(Runnable work, String name) {
            super(work, name);
            setDaemon(true);
        }
    }

    RequestThreads() {
        int threads = ThreadCounts.ofThisProcess().requestThreads();
        AtomicInteger count = new AtomicInteger();
        pool = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_S,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                work -> new RequestThread(work, "chronik-requests-" + count.incrementAndGet()));
        pool.allowCoreThreadTimeOut(true);
    }

    static boolean isCurrentThread() {
        return Thread.currentThread() instanceof RequestThread;
    }

    @Override
    public void execute(Runnable work) {
        try {
            pool.execute(work);
        } catch (RejectedExecutionException closed) {
            work.run(); // The node is stopping. Finish the accepted request on this thread.
        }
    }

    @Override
    public void close() {
        pool.shutdown();
    }
}
