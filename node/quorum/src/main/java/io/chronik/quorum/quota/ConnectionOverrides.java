package io.chronik.quorum.quota;

import io.chronik.host.config.NodeSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Parses `max.connections.per.ip.overrides`, such as `10.0.0.1:200,host:100`.
public final class ConnectionOverrides {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionOverrides.class);
    private static final String SETTING = "max.connections.per.ip.overrides";

    private ConnectionOverrides() {}

    /// Resolves host names once, and skips those that cannot be resolved.
    public static Map<InetAddress, Integer> of(NodeSettings settings) {
        Map<InetAddress, Integer> overrides = new HashMap<>();
        for (String one : settings.list(SETTING)) {
            int colon = one.lastIndexOf(':');
            String host = one.substring(0, colon).strip();
            try {
                for (InetAddress address : InetAddress.getAllByName(host)) {
                    overrides.put(
                            address, Integer.parseInt(one.substring(colon + 1).strip()));
                }
            } catch (UnknownHostException e) {
                LOG.atWarn().addKeyValue("host", host).log("ignoring a host in {} that cannot be resolved", SETTING);
            }
        }
        return overrides;
    }
}
