package io.chronik.it.requests;

/// The values that let a generated ShareFetch or ShareAcknowledge get past the checks of its session.
record ShareRecordValues(RequestRandom dice, Conversation conversation) {
    String member() {
        return "worker-" + conversation.number;
    }

    /// The request that opens a session has no acknowledgements.
    int batchCount() {
        return conversation.shareSessionEpoch == 1 ? 0 : dice.below(2);
    }

    /// Sessions are short, so that one with a wrong epoch is soon replaced.
    long sessionEpoch() {
        if (conversation.shareSessionEpoch == 0 || dice.below(6) > 0) return conversation.shareSessionEpoch++;
        conversation.shareSessionEpoch = 0;
        return -1;
    }
}
