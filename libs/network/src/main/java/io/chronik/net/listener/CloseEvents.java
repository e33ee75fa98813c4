package io.chronik.net.listener;

import io.chronik.net.ClientConnection.CloseEvent;
import java.util.LinkedHashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The callbacks to run when a connection closes. Thread-safe; each callback runs once, outside the lock.
final class CloseEvents {
    private static final Logger LOG = LoggerFactory.getLogger(CloseEvents.class);

    /// Compared by identity, because the same callback may be registered twice.
    private final class Registration implements CloseEvent {
        private final Runnable event;

        Registration(Runnable event) {
            this.event = event;
        }

        @Override
        public void cancel() {
            synchronized (waiting) {
                waiting.remove(this);
            }
        }

        void run() {
            try {
                event.run();
            } catch (RuntimeException | Error e) {
                LOG.atError().setCause(e).log("close event failed");
            }
        }
    }

    private final Set<Registration> waiting = LinkedHashSet.newLinkedHashSet(2);
    private boolean closed;

    CloseEvent add(Runnable event) {
        Registration registration = new Registration(event);
        synchronized (waiting) {
            if (!closed) {
                waiting.add(registration);
                return registration;
            }
        }
        registration.run();
        return registration;
    }

    void run() {
        Registration[] due;
        synchronized (waiting) {
            closed = true;
            due = waiting.toArray(Registration[]::new);
            waiting.clear();
        }
        for (Registration registration : due) registration.run();
    }
}
