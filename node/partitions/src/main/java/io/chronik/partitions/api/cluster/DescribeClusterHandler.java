package io.chronik.partitions.api.cluster;

import io.chronik.api.request.ApiHandler;
import io.chronik.metadata.NodeImage;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.api.AdvertisedAddress;
import io.chronik.partitions.api.AuthorizedOperations;
import io.chronik.quorum.controller.MetadataService;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// DescribeCluster: the nodes and the controller (KIP-700, KIP-919, KIP-1073).
public record DescribeClusterHandler(MetadataService metadata, AdvertisedAddress addresses) implements ApiHandler {
    private static final byte BROKERS = 1;
    private static final byte CONTROLLERS = 2;

    @Override
    public void handle(ClientRequest request) {
        DescribeClusterRequestData requested = ((DescribeClusterRequest) request.body()).data();
        DescribeClusterResponseData data = new DescribeClusterResponseData();
        if (requested.endpointType() == BROKERS) {
            describe(request, requested, data);
        } else {
            Errors error = requested.endpointType() == CONTROLLERS
                    ? Errors.MISMATCHED_ENDPOINT_TYPE
                    : Errors.UNSUPPORTED_ENDPOINT_TYPE;
            data.setErrorCode(error.code())
                    .setErrorMessage(
                            "This listener serves brokers (endpoint type 1), not type " + requested.endpointType());
        }
        request.reply(new DescribeClusterResponse(data));
    }

    private void describe(
            ClientRequest request, DescribeClusterRequestData requested, DescribeClusterResponseData data) {
        data.setClusterId(metadata.clusterId())
                .setControllerId(metadata.controllerId())
                .setClusterAuthorizedOperations(
                        requested.includeClusterAuthorizedOperations()
                                ? AuthorizedOperations.CLUSTER
                                : AuthorizedOperations.NOT_ASKED);
        for (NodeImage node : metadata.image().nodes().values()) {
            if (node.fenced() && !requested.includeFencedBrokers()) continue;
            addresses
                    .endpointFor(node.id(), request.connection())
                    .ifPresent(endpoint -> data.brokers()
                            .add(new DescribeClusterBroker()
                                    .setBrokerId(node.id())
                                    .setHost(endpoint.host())
                                    .setPort(endpoint.port())
                                    .setRack(node.rack())
                                    .setIsFenced(node.fenced())));
        }
    }
}
