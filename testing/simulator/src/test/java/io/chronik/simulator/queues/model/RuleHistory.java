package io.chronik.simulator.queues.model;

import io.chronik.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/// The versions that the group's settings go through. Nodes learn of a change at different times, so a record can
/// be treated under every version from the one that all nodes had when it was written to the newest.
public final class RuleHistory {
    private final List<GroupRules> versions = new ArrayList<>();
    private final boolean startsAtLatest;
    private int newest;
    private int settled;

    public RuleHistory(SeededRandom chance, int latestPercent) {
        startsAtLatest = chance.percent(latestPercent);
        versions.add(GroupRules.any(chance));
        long changes = chance.percent(70) ? 0 : chance.between(1, 8);
        for (int i = 0; i < changes; i++) versions.add(versions.getLast().changed(chance));
    }

    /// Whether `share.auto.offset.reset` is `latest`, and not `earliest`.
    public boolean startsAtLatest() {
        return startsAtLatest;
    }

    /// Including those to come.
    public List<GroupRules> versions() {
        return versions;
    }

    public void onCommitted(int version) {
        newest = version;
    }

    /// No node uses an earlier version any more.
    public void onSettled(int version) {
        settled = Math.max(settled, version);
    }

    Span fromNow() {
        return new Span(settled);
    }

    Span fromStart() {
        return new Span(0);
    }

    /// The versions from `first` to whichever is the newest when it is asked.
    final class Span {
        private final int first;

        private Span(int first) {
            this.first = first;
        }

        boolean always(Predicate<GroupRules> setting) {
            return !ever(setting.negate());
        }

        boolean ever(Predicate<GroupRules> setting) {
            for (int i = first; i <= newest; i++) if (setting.test(versions.get(i))) return true;
            return false;
        }

        boolean keeps(Predicate<GroupRules> setting) {
            return always(setting) || !ever(setting);
        }

        int least(ToIntFunction<GroupRules> setting) {
            int least = Integer.MAX_VALUE;
            for (int i = first; i <= newest; i++) least = Math.min(least, setting.applyAsInt(versions.get(i)));
            return least;
        }

        int most(ToIntFunction<GroupRules> setting) {
            return -least(rules -> -setting.applyAsInt(rules));
        }
    }
}
