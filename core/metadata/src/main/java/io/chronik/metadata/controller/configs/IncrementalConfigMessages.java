package io.chronik.metadata.controller.configs;

import io.chronik.metadata.config.ConfigChange;
import java.util.BitSet;
import java.util.List;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.requests.ApiError;

final class IncrementalConfigMessages
        implements ConfigMessages<IncrementalAlterConfigsRequestData, IncrementalAlterConfigsResponseData> {
    @Override
    public List<ResourceChanges> changes(IncrementalAlterConfigsRequestData request) {
        return request.resources().stream()
                .map(resource -> new ResourceChanges(
                        resource.resourceType(),
                        resource.resourceName(),
                        resource.configs().stream()
                                .map(config -> new ConfigChange(
                                        config.name(), OpType.forId(config.configOperation()), config.value()))
                                .toList(),
                        false))
                .toList();
    }

    @Override
    public boolean validateOnly(IncrementalAlterConfigsRequestData request) {
        return request.validateOnly();
    }

    @Override
    public IncrementalAlterConfigsRequestData only(IncrementalAlterConfigsRequestData request, BitSet places) {
        IncrementalAlterConfigsRequestData part =
                new IncrementalAlterConfigsRequestData().setValidateOnly(request.validateOnly());
        int place = 0;
        for (AlterConfigsResource resource : request.resources()) {
            if (places.get(place++)) part.resources().mustAdd(resource.duplicate());
        }
        return part;
    }

    @Override
    public IncrementalAlterConfigsResponseData newResponse() {
        return new IncrementalAlterConfigsResponseData();
    }

    @Override
    public void add(IncrementalAlterConfigsResponseData answer, ResourceChanges wanted, ApiError error) {
        answer.responses()
                .add(new AlterConfigsResourceResponse()
                        .setResourceType(wanted.type())
                        .setResourceName(wanted.name())
                        .setErrorCode(error.error().code())
                        .setErrorMessage(error.message()));
    }
}
