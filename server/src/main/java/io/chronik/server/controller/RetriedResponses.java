package io.chronik.server.controller;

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

/// What the answer to a repeated request says about the first, which may have been carried out: a topic that is gone
/// was deleted, and one that has the partitions asked for has grown. (Topics that were made are known by their ids.)
final class RetriedResponses {
    private RetriedResponses() {}

    /// Corrects `answer`. `before` is what this node knew when it was asked, `now` what it knows with the answer.
    static void settle(ApiMessage request, ApiMessage answer, ClusterImage before, ClusterImage now) {
        if (answer instanceof DeleteTopicsResponseData deleted) {
            for (DeletableTopicResult topic : deleted.responses()) settle(topic, before);
        } else if (answer instanceof CreatePartitionsResponseData grown
                && request instanceof CreatePartitionsRequestData asked) {
            for (CreatePartitionsTopicResult topic : grown.results()) settle(topic, asked, before, now);
        }
    }

    private static void settle(DeletableTopicResult answer, ClusterImage before) {
        Errors error = Errors.forCode(answer.errorCode());
        if (error != Errors.UNKNOWN_TOPIC_OR_PARTITION && error != Errors.UNKNOWN_TOPIC_ID) return;
        Optional<TopicImage> gone = answer.topicId().equals(Uuid.ZERO_UUID)
                ? Optional.ofNullable(answer.name()).flatMap(before::topic)
                : before.topic(answer.topicId());
        gone.ifPresent(topic -> answer.setErrorCode(Errors.NONE.code())
                .setErrorMessage(null)
                .setName(topic.name())
                .setTopicId(topic.id()));
    }

    private static void settle(
            CreatePartitionsTopicResult answer,
            CreatePartitionsRequestData request,
            ClusterImage before,
            ClusterImage now) {
        if (answer.errorCode() != Errors.INVALID_PARTITIONS.code()) return;
        int wanted = request.topics().find(answer.name()).count();
        if (partitions(before, answer.name()) < wanted && partitions(now, answer.name()) == wanted)
            answer.setErrorCode(Errors.NONE.code()).setErrorMessage(null);
    }

    private static int partitions(ClusterImage image, String topic) {
        return image.topic(topic).map(found -> found.partitions().size()).orElse(0);
    }
}
