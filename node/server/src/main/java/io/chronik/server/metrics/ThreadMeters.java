package io.chronik.server.metrics;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.server.metrics.IdleShare.Sample;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.TimeUnit;

/// The idle share of the threads that correspond to Kafka's network and request handler threads. Sampled by scrapes.
final class ThreadMeters {
    private static final String CONNECTIONS = "chronik-loop-";
    private static final String WORKERS = "chronik-worker-";

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final IdleShare connections = new IdleShare(atStart());
    private final IdleShare workers = new IdleShare(atStart());

    private static Sample atStart() {
        long uptimeMs = ManagementFactory.getRuntimeMXBean().getUptime();
        return new Sample(System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(uptimeMs), 0);
    }

    void collect(MetricFamilies families) {
        Family network = families.localGauge(
                "kafka_network_socketserver_networkprocessoravgidle_percent",
                "Idle share, from 0 to 1, of the network threads in the last minute. They also handle most requests.");
        Family blocking = families.localGauge(
                "kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent",
                "Share of the last minute, from 0 to 1, in which the threads for blocking disk work used no CPU.");
        if (!threads.isThreadCpuTimeSupported() || !threads.isThreadCpuTimeEnabled()) return;
        ThreadInfo[] all = threads.getThreadInfo(threads.getAllThreadIds());
        network.add(idle(connections, CONNECTIONS, all));
        blocking.add(idle(workers, WORKERS, all));
    }

    private double idle(IdleShare share, String prefix, ThreadInfo[] all) {
        int count = 0;
        long cpuNs = 0;
        for (ThreadInfo thread : all) {
            if (thread == null || !thread.getThreadName().startsWith(prefix)) continue;
            count++;
            cpuNs += Math.max(0, threads.getThreadCpuTime(thread.getThreadId()));
        }
        return share.at(new Sample(System.nanoTime(), cpuNs), count);
    }
}
