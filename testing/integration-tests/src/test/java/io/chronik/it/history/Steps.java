package io.chronik.it.history;

/// One event for one row.
interface Steps {
    /// Runs before the last backup.
    default void prepare() {}

    /// Runs after it, while the followers' node is still up.
    default void leadUp() {}

    void happen();

    /// Runs when all nodes are back, if the row has had an outage.
    default void afterOutage() {}

    /// Runs after the followers have passed their comparison.
    default void finish() {}

    /// Whether it must happen before the other rows' events, and not beside them, because those use the store.
    default boolean isAlone() {
        return false;
    }

    static Steps of(Runnable prepare, Runnable leadUp, Runnable happen) {
        return new Steps() {
            @Override
            public void prepare() {
                prepare.run();
            }

            @Override
            public void leadUp() {
                leadUp.run();
            }

            @Override
            public void happen() {
                happen.run();
            }
        };
    }

    static Steps alone(Runnable prepare, Runnable leadUp, Runnable happen) {
        return new Steps() {
            @Override
            public void prepare() {
                prepare.run();
            }

            @Override
            public void leadUp() {
                leadUp.run();
            }

            @Override
            public void happen() {
                happen.run();
            }

            @Override
            public boolean isAlone() {
                return true;
            }
        };
    }
}
