package io.chronik.commands.client;

import io.chronik.host.names.WebUrl;
import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import org.apache.kafka.common.utils.Utils;

/// An address at which a node takes the cluster's logins over Kafka's protocol.
///
/// @param clusterCa whether its certificate is signed by the cluster's own CA
public record LoginEndpoint(
        int node, String listener, String address, String protocol, String mechanism, boolean clusterCa) {
    public LoginEndpoint {
        if (Utils.getHost(address) == null || Utils.getPort(address) == null)
            throw new Failure(address + " is not HOST:PORT");
    }

    public static LoginEndpoint parse(JsonObject json) {
        return new LoginEndpoint(
                json.number("node", 0, Integer.MAX_VALUE).orElse(0L).intValue(),
                json.text("listener"),
                json.text("address"),
                json.text("protocol"),
                json.text("mechanism"),
                json.text("clusterCa").equals("true"));
    }

    public LoginEndpoint at(String other) {
        return new LoginEndpoint(node, listener, other, protocol, mechanism, clusterCa);
    }

    public String host() {
        return Utils.getHost(address);
    }

    int port() {
        return Utils.getPort(address);
    }

    public boolean isBearer() {
        return mechanism.equals("OAUTHBEARER");
    }

    boolean isEncrypted() {
        return protocol.equals("SASL_SSL");
    }

    boolean isPrivate() {
        return isEncrypted() || mechanism.startsWith("SCRAM-") || WebUrl.isLoopback(host());
    }

    /// Whether `other` may be this endpoint. Any server can claim a cluster id, so another host name is believed only
    /// on this machine, or if the cluster's own CA will have to vouch for it.
    boolean mayBeAt(String other) {
        LoginEndpoint that = at(other);
        return port() == that.port()
                && (host().equalsIgnoreCase(that.host())
                        || clusterCa
                        || (WebUrl.isLoopback(host()) && WebUrl.isLoopback(that.host())));
    }
}
