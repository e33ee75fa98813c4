package io.chronik.simulator.queues;

import java.util.List;

/// One life of a consumer in the group, under one member id.
interface Membership {
    enum State {
        ACTIVE,
        LEFT,
        CRASHED
    }

    State state();

    /// The indexes of its partitions, ascending.
    List<Integer> assigned();

    /// The group hears of that only when the session times out.
    void crash();

    /// In a group without a coordinator.
    record Fixed(List<Integer> assigned) implements Membership {
        @Override
        public State state() {
            return State.ACTIVE;
        }

        @Override
        public void crash() {}
    }
}
