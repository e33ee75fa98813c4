package io.chronik.metadata.controller.configs;

import io.chronik.metadata.config.ConfigChange;
import java.util.BitSet;
import java.util.List;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.requests.ApiError;

final class ReplacingConfigMessages implements ConfigMessages<AlterConfigsRequestData, AlterConfigsResponseData> {
    @Override
    public List<ResourceChanges> changes(AlterConfigsRequestData request) {
        return request.resources().stream()
                .map(resource -> new ResourceChanges(
                        resource.resourceType(),
                        resource.resourceName(),
                        resource.configs().stream()
                                .map(config -> new ConfigChange(config.name(), OpType.SET, config.value()))
                                .toList(),
                        true))
                .toList();
    }

    @Override
    public boolean validateOnly(AlterConfigsRequestData request) {
        return request.validateOnly();
    }

    @Override
    public AlterConfigsRequestData only(AlterConfigsRequestData request, BitSet places) {
        AlterConfigsRequestData part = new AlterConfigsRequestData().setValidateOnly(request.validateOnly());
        int place = 0;
        for (AlterConfigsResource resource : request.resources()) {
            if (places.get(place++)) part.resources().mustAdd(resource.duplicate());
        }
        return part;
    }

    @Override
    public AlterConfigsResponseData newResponse() {
        return new AlterConfigsResponseData();
    }

    @Override
    public void add(AlterConfigsResponseData answer, ResourceChanges wanted, ApiError error) {
        answer.responses()
                .add(new AlterConfigsResourceResponse()
                        .setResourceType(wanted.type())
                        .setResourceName(wanted.name())
                        .setErrorCode(error.error().code())
                        .setErrorMessage(error.message()));
    }
}
