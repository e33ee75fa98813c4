package io.chronik.it.requests;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.chronik.it.node.ProcFs;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.ArrayList;
import java.util.List;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/// The resources that a node's process holds after a garbage collection.
record ProcessUsage(long heapBytes, long directBytes, long residentBytes, int threads, int openFiles) {
    private static final long MIB = 1 << 20;

    @SuppressWarnings("BanJNDI") // The other end is a node that this JVM started.
    static ProcessUsage of(long pid) {
        try {
            VirtualMachine machine = VirtualMachine.attach(Long.toString(pid));
            JMXServiceURL address = new JMXServiceURL(machine.startLocalManagementAgent());
            machine.detach();
            try (JMXConnector connector = JMXConnectorFactory.connect(address)) {
                return of(pid, connector.getMBeanServerConnection());
            }
        } catch (IOException | AttachNotSupportedException e) {
            throw new IllegalStateException("the node's JVM " + pid, e);
        }
    }

    private static ProcessUsage of(long pid, MBeanServerConnection node) throws IOException {
        MemoryMXBean memory = ManagementFactory.getPlatformMXBean(node, MemoryMXBean.class);
        memory.gc();
        long direct = ManagementFactory.getPlatformMXBeans(node, BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
        return new ProcessUsage(
                memory.getHeapMemoryUsage().getUsed(),
                direct,
                ProcFs.residentBytes(pid),
                ProcFs.threadCount(pid),
                ProcFs.openFiles(pid));
    }

    /// What has grown since `before` by more than chance explains.
    List<String> grownSince(ProcessUsage before) {
        List<String> grown = new ArrayList<>();
        check(grown, "heap", before.heapBytes, heapBytes, 32 * MIB);
        check(grown, "direct buffers", before.directBytes, directBytes, 32 * MIB);
        check(grown, "resident memory", before.residentBytes, residentBytes, 256 * MIB);
        check(grown, "threads", before.threads, threads, 16);
        check(grown, "open files", before.openFiles, openFiles, 100);
        return grown;
    }

    private static void check(List<String> grown, String what, long before, long now, long margin) {
        if (now > before + before / 10 + margin) {
            grown.add(what + " grew from " + before + " to " + now);
        }
    }

    @Override
    public String toString() {
        return "heap %d MiB, direct %d MiB, resident %d MiB, %d threads, %d files"
                .formatted(heapBytes / MIB, directBytes / MIB, residentBytes / MIB, threads, openFiles);
    }
}
