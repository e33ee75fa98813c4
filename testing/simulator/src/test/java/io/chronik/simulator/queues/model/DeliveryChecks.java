package io.chronik.simulator.queues.model;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.simulator.queues.model.ModelRecord.Promise;
import io.chronik.simulator.queues.model.ModelRecord.Release;
import io.chronik.simulator.queues.model.ModelRecord.Transaction;
import java.util.Set;

/// Checks a delivery against what has happened to its record before.
final class DeliveryChecks {
    /// Times are whole milliseconds, rounded down.
    private static final int ROUNDING_MS = 1;

    private final Set<Situation> seen;
    private final long clockSkewMs;

    /// `clockSkewMs` is how far the wall clock of a node can be ahead of the simulation's.
    DeliveryChecks(Set<Situation> seen, long clockSkewMs) {
        this.seen = seen;
        this.clockSkewMs = clockSkewMs;
    }

    void onDelivered(Delivery delivery) {
        ModelRecord record = delivery.record;
        for (Promise finish : record.finishes) {
            check(!finish.binds(delivery), "Q2: %s comes after %s: %s", delivery, finish, record);
        }
        for (Promise rejection : record.rejections) {
            boolean holds = record.rules.keeps(GroupRules::deadLetters) && rejection.binds(delivery);
            check(!holds, "Q2: %s comes after %s: %s", delivery, rejection, record);
        }
        if (record.rules.always(GroupRules::readCommitted)) record.takeFor(Transaction.COMMITTED);
        checkDueTime(delivery);
        checkLimit(delivery);
        if (record.release != null) checkAfter(record.release, delivery);
        for (Delivery earlier : record.deliveries)
            if (delivery.sharesTenureWith(earlier)) checkAfter(earlier, delivery);
    }

    private void checkDueTime(Delivery delivery) {
        ModelRecord record = delivery.record;
        if (!record.rules.always(GroupRules::delay)) return;
        long dueMs = record.content.dueMs();
        check(delivery.sent.timeMs() + clockSkewMs >= dueMs, "Q5: %s is not due at %s", record, delivery);
        if (dueMs > record.content.timestampMs() + 100) seen.add(Situation.DELAYED);
    }

    /// A record that waits for its dead letter is delivered again when the group loses its dead-letter topic.
    private void checkLimit(Delivery delivery) {
        RuleHistory.Span rules = delivery.record.rules;
        int limit = rules.keeps(GroupRules::deadLetters) ? rules.most(GroupRules::deliveryLimit) : Short.MAX_VALUE;
        check(
                delivery.count >= 1 && delivery.count <= limit,
                "Q7: %s of %s, limit %d",
                delivery,
                delivery.record,
                limit);
        if (delivery.count > 1) seen.add(Situation.REDELIVERED);
    }

    /// A confirmed release is durable, with its delivery count and the end of its back-off.
    private void checkAfter(Release release, Delivery delivery) {
        ModelRecord record = delivery.record;
        if (!release.promise().binds(delivery) || !record.rules.keeps(GroupRules::deadLetters)) return;
        check(delivery.count > release.count(), "Q7: %s does not count %s: %s", delivery, release, record);
        long backoffMs = record.rules.least(rules -> rules.backoffAfterMs(release.count()));
        check(
                delivery.sent.timeMs() + clockSkewMs + ROUNDING_MS >= release.askedMs() + backoffMs,
                "Q5: %s is within the back-off of %d ms after %s: %s",
                delivery,
                backoffMs,
                release,
                record);
        if (backoffMs > 0) seen.add(Situation.BACKED_OFF);
    }

    /// Both are of one load of the share partition.
    private void checkAfter(Delivery earlier, Delivery delivery) {
        ModelRecord record = delivery.record;
        if (!record.rules.keeps(GroupRules::deadLetters)) return;
        if (delivery.count < earlier.count) {
            check(!delivery.certainlyFollows(earlier), "Q7: %s follows %s: %s", delivery, earlier, record);
        } else if (delivery.count == earlier.count) {
            boolean returned = earlier.exchange.mayBeFree()
                    || (delivery.exchange.mayBeFree() && !delivery.certainlyFollows(earlier));
            check(returned, "Q7: %s does not count %s: %s", delivery, earlier, record);
            seen.add(Situation.ATTEMPT_RETURNED);
        } else {
            long freeMs = delivery.sent.timeMs() + ROUNDING_MS - earlier.heldUntilMs();
            check(freeMs >= 0, "Q9: %s takes the lock of %s: %s", delivery, earlier, record);
            long backoffMs = record.rules.least(rules -> rules.backoffAfterMs(earlier.count));
            check(freeMs >= backoffMs, "Q5: %s is within the back-off after %s: %s", delivery, earlier, record);
        }
    }

    /// A record's last attempt lasts as long as any other. Until it has ended, the record has not failed, and the
    /// next one of its key must wait.
    static void checkNotHeld(ModelRecord record, Tenure tenure, long nowMs) {
        if (record.accepted || record.rejected || !record.rules.keeps(GroupRules::deadLetters)) return;
        for (Delivery delivery : record.deliveries) {
            boolean held = tenure.equals(delivery.tenure) && nowMs + ROUNDING_MS < delivery.heldUntilMs();
            check(!held, "Q1: stored as finished during %s: %s", delivery, record);
        }
    }

    /// Every attempt but the last was used by a delivery that counts, or by one of `unseenCount` that no response
    /// has shown.
    static void checkAttempts(ModelRecord record, int unseenCount) {
        for (Delivery delivery : record.deliveries) {
            int before = record.deliveries.stream()
                    .filter(other -> other.count < delivery.count && !other.free)
                    .mapToInt(other -> other.count)
                    .max()
                    .orElse(0);
            check(
                    before + unseenCount + 1 >= delivery.count,
                    "Q8: nothing has used the attempt before %s: %s",
                    delivery,
                    record);
        }
    }
}
