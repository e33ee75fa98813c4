package io.chronik.bench.load;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The brokers under load: their addresses and, if they are known, their local processes. `security` has the
/// settings that clients need to connect, and `ways` are other listeners of the same brokers.
public record Target(String bootstrap, List<Long> pids, Map<String, String> security, Map<SecuredAccess, Target> ways) {
    public Target {
        pids = List.copyOf(pids);
        security = Map.copyOf(security);
        ways = Map.copyOf(ways);
    }

    /// Open to everybody.
    public Target(String bootstrap, List<Long> pids) {
        this(bootstrap, pids, Map.of(), Map.of());
    }

    public Target by(SecuredAccess way) {
        Target other = ways.get(way);
        if (other == null) throw new IllegalArgumentException(bootstrap + " has no way " + way);
        return other;
    }

    /// A client's own settings with those that it needs here.
    public Map<String, Object> settings(Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(own);
        all.putAll(security);
        return all;
    }

    /// So far.
    public CpuSeconds cpu() {
        return pids.isEmpty() ? CpuSeconds.UNKNOWN : CpuSeconds.now(pids);
    }
}
