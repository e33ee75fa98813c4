package io.chronik.bench.load;

import io.chronik.bench.machine.MachineFigures;
import io.chronik.bench.machine.ProcessFigures;
import java.util.List;

/// CPU seconds used so far, or between two moments. One figure is for the brokers' processes. The other is for the
/// whole machine except this JVM, in which the clients run; it includes the kernel's writeback after a syncfs, and
/// anything else on the machine. NaN if the brokers' processes are unknown.
public record CpuSeconds(double broker, double machine) {
    static final CpuSeconds UNKNOWN = new CpuSeconds(Double.NaN, Double.NaN);

    static CpuSeconds now(List<Long> brokerPids) {
        double clients = ProcessFigures.of(ProcessHandle.current().pid()).cpuSeconds();
        double brokers = brokerPids.stream()
                .mapToDouble(pid -> ProcessFigures.of(pid).cpuSeconds())
                .sum();
        return new CpuSeconds(brokers, MachineFigures.now().busyCpuSeconds() - clients);
    }

    public CpuSeconds minus(CpuSeconds earlier) {
        return new CpuSeconds(broker - earlier.broker, machine - earlier.machine);
    }
}
