package io.chronik.quorum.controller;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/// Corrects the response to a retried request whose first attempt may have succeeded. A topic that existed before
/// and is now gone was deleted, and one that now has the requested partition count was grown. Created topics need
/// no correction, because the controller recognizes them by their ids.
final class RetriedResponses {
    private RetriedResponses() {}

    /// Corrects `response` in place. `before` is this node's image when the request arrived, and `now` its image
    /// after the response.
    static void correct(ApiMessage request, ApiMessage response, ClusterImage before, ClusterImage now) {
        if (response instanceof DeleteTopicsResponseData deleted) {
            for (DeletableTopicResult topic : deleted.responses()) correct(topic, before);
        } else if (response instanceof CreatePartitionsResponseData grown
                && request instanceof CreatePartitionsRequestData asked) {
            for (CreatePartitionsTopicResult topic : grown.results()) correct(topic, asked, before, now);
        }
    }

    private static void correct(DeletableTopicResult response, ClusterImage before) {
        Errors error = Errors.forCode(response.errorCode());
        if (error != Errors.UNKNOWN_TOPIC_OR_PARTITION && error != Errors.UNKNOWN_TOPIC_ID) return;
        Optional<TopicImage> gone = response.topicId().equals(Uuid.ZERO_UUID)
                ? Optional.ofNullable(response.name()).flatMap(before::topic)
                : before.topic(response.topicId());
        gone.ifPresent(topic -> response.setErrorCode(Errors.NONE.code())
                .setErrorMessage(null)
                .setName(topic.name())
                .setTopicId(topic.id()));
    }

    private static void correct(
            CreatePartitionsTopicResult response,
            CreatePartitionsRequestData request,
            ClusterImage before,
            ClusterImage now) {
        if (response.errorCode() != Errors.INVALID_PARTITIONS.code()) return;
        int wanted = request.topics().find(response.name()).count();
        if (partitions(before, response.name()) < wanted && partitions(now, response.name()) == wanted)
            response.setErrorCode(Errors.NONE.code()).setErrorMessage(null);
    }

    private static int partitions(ClusterImage image, String topic) {
        return image.topic(topic).map(found -> found.partitions().size()).orElse(0);
    }
}
