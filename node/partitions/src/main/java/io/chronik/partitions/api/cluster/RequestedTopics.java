package io.chronik.partitions.api.cluster;

import java.util.LinkedHashSet;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.requests.MetadataRequest;

/// The topics that a Metadata request asks for, each once, in the order of the request.
sealed interface RequestedTopics {
    /// Earlier versions support only names, although the fields for ids exist from v10 on.
    short FIRST_VERSION_WITH_IDS = 12;

    record All() implements RequestedTopics {}

    record ByName(Set<String> names) implements RequestedTopics {}

    record ById(Set<Uuid> ids) implements RequestedTopics {}

    /// Clients that ask by id leave the name empty instead of null. So one id makes it a request by id, whatever the
    /// names are.
    ///
    /// @throws InvalidRequestException when a topic has neither, or an id in a version without ids
    static RequestedTopics of(MetadataRequest request) {
        if (request.isAllTopics()) return new All();
        Set<String> names = new LinkedHashSet<>();
        Set<Uuid> ids = new LinkedHashSet<>();
        for (MetadataRequestTopic topic : request.data().topics()) {
            boolean hasId = !topic.topicId().equals(Uuid.ZERO_UUID);
            if (hasId && request.version() < FIRST_VERSION_WITH_IDS)
                throw new InvalidRequestException("Topic ids are not supported in version " + request.version());
            if (hasId) ids.add(topic.topicId());
            else if (topic.name() != null) names.add(topic.name());
            else throw new InvalidRequestException("A topic has neither a name nor an id");
        }
        return ids.isEmpty() ? new ByName(names) : new ById(ids);
    }
}
