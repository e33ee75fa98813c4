package io.chronik.cli.security.tls;

import io.chronik.protocol.NodeClient;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;
import org.apache.kafka.common.requests.IncrementalAlterConfigsResponse;

/// Changes broker settings on the controller itself. Once certificates have expired, nodes keep their connections
/// to it, and so get the change, but cannot open one to forward a request.
///
/// @param client the properties of an admin client
record ControllerWrites(Node controller, Map<String, Object> client) {
    /// `node` is a node's id, or empty for all nodes.
    void set(String node, String name, String value) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, node);
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        var request =
                new IncrementalAlterConfigsRequest.Builder(List.of(resource), Map.of(resource, List.of(change)), false);
        try (NodeClient nodes = new NodeClient(client)) {
            nodes.send(controller, request, IncrementalAlterConfigsResponse.class)
                    .data()
                    .responses()
                    .forEach(result -> NodeClient.check(result.errorCode(), result.errorMessage(), name));
        }
    }

    @Override
    public String toString() {
        return "ControllerWrites to " + controller;
    }
}
