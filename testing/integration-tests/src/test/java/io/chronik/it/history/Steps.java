package io.chronik.it.history;

/// One event for one row.
interface Steps {
    /// Runs before the last backup.
    default void prepare() {}

    /// Runs after it, while the followers' node is still up.
    default void leadUp() {}

    void happen();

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
