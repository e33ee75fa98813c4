package io.chronik.transactions.api;

import io.chronik.api.request.ApiHandler;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.coordinator.CoordinatorRequest;
import io.chronik.transactions.coordinator.ProducerAndEpoch;
import io.chronik.transactions.coordinator.ProducerIds;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.InitProducerIdResponse;

/// Handles InitProducerId. Any node serves a producer without a transactional id; the others go to their
/// coordinator.
///
/// @param ofTransactions handles the requests that have a transactional id
record InitProducerIdHandler(ProducerIds ids, ApiHandler ofTransactions) implements ApiHandler {
    @Override
    public void handle(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        InitProducerIdRequestData data = ((InitProducerIdRequest) request.body()).data();
        boolean hasId = data.producerId() != RecordBatch.NO_PRODUCER_ID;
        boolean hasEpoch = data.producerEpoch() != RecordBatch.NO_PRODUCER_EPOCH;
        if (hasId != hasEpoch || "".equals(data.transactionalId())) call.reply(Errors.INVALID_REQUEST);
        else if (data.transactionalId() != null) ofTransactions.handle(request);
        else call.replyWith(() -> ids.next().thenApply(id -> response(new ProducerAndEpoch(id, (short) 0))));
    }

    static InitProducerIdResponse response(ProducerAndEpoch producer) {
        return new InitProducerIdResponse(new InitProducerIdResponseData()
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.epoch()));
    }
}
