package io.chronik.simulator.queues.model;

/// When the model observed something. `order` tells apart what happened in the same millisecond.
record Moment(long timeMs, long order) {
    boolean isAfter(Moment other) {
        return order > other.order;
    }
}
