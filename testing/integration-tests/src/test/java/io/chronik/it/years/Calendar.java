package io.chronik.it.years;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// Divides two years into steps. They begin with the upgrade, and each round has every other event.
final class Calendar {
    static final Duration LENGTH = Duration.ofDays(731);

    /// Two years have no room for the absences of more.
    private static final int MAX_ROUNDS = 24;
    /// A certificate that a node renews by itself always has half a year left.
    private static final Duration LONGEST_STEP = Duration.ofDays(110);

    enum Event {
        NONE,
        UPGRADE,
        RESTART,
        KILL,
        KILL_ALL,
        /// A node is stopped until it returns.
        LEAVE,
        /// The same with `kill -9`.
        CRASH,
        RETURN_IN_TIME,
        RETURN_OUTDATED
    }

    /// First the `time` passes, and then the `event` happens.
    record Step(Duration time, Event event) {}

    private static final List<Step> BEGINNING =
            List.of(new Step(Duration.ZERO, Event.NONE), new Step(Duration.ofHours(5), Event.UPGRADE));
    private static final List<Step> WEEKEND = List.of(new Step(Duration.ofDays(3), Event.RETURN_IN_TIME));
    /// The week for which the others wait begins with their compaction, after the first of these.
    private static final List<Step> THREE_WEEKS =
            List.of(new Step(Duration.ofDays(2), Event.NONE), new Step(Duration.ofDays(19), Event.RETURN_OUTDATED));
    private static final List<Event> ROUND = List.of(
            Event.LEAVE, Event.NONE, Event.CRASH, Event.RESTART, Event.NONE, Event.KILL, Event.KILL_ALL, Event.NONE);

    private Calendar() {}

    static List<Step> of(int wantedRounds, Random random) {
        int rounds = Math.min(wantedRounds, MAX_ROUNDS);
        Duration absences = sum(WEEKEND).plus(sum(THREE_WEEKS)).multipliedBy(rounds);
        long pairHours =
                Math.ceilDiv(LENGTH.minus(sum(BEGINNING)).minus(absences).toHours(), rounds * ROUND.size() / 2);
        long shortestHours = Math.max(1, pairHours - LONGEST_STEP.toHours());
        List<Step> steps = new ArrayList<>(BEGINNING);
        long hours = 0;
        for (int i = 0; i < rounds * ROUND.size(); i++) {
            hours = i % 2 == 0 ? random.nextLong(shortestHours, pairHours - shortestHours + 1) : pairHours - hours;
            Event event = ROUND.get(i % ROUND.size());
            steps.add(new Step(Duration.ofHours(hours), event));
            if (event == Event.LEAVE) steps.addAll(WEEKEND);
            if (event == Event.CRASH) steps.addAll(THREE_WEEKS);
        }
        return steps;
    }

    private static Duration sum(List<Step> steps) {
        return steps.stream().map(Step::time).reduce(Duration.ZERO, Duration::plus);
    }
}
