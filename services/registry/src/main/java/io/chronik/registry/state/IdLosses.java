package io.chronik.registry.state;

import java.util.List;
import java.util.Map;

/// How often the registry may have lost schemas whose ids are still in records. The metadata counts that, because the
/// registry's own log can lose any count. Each context stores the value for which it has last skipped ids.
///
/// @param count of restores, recoveries, promotions, copied data directories, and losses in the registry's topic
/// @param uncleanEpoch of that topic, which also shows an election that has not been recorded
/// @param branchedMs the time of the last restore, recovery, promotion or copy, or 0
public record IdLosses(int count, int uncleanEpoch, long branchedMs) {
    public static final IdLosses NONE = new IdLosses(0, -1, 0);

    private static final int IDS_PER_LOSS = 1_000_000;

    /// Two clusters that go on from one backup have the same count, and cannot know of each other. So the time chooses
    /// where in its range of ids each begins. The rest of the range is for the schemas until the next loss.
    private static final int FIRST_IDS = 900_000;

    private static final int MS_PER_ID = 100;

    /// No subject can have such a name. An older release keeps it as a config, and lists it nowhere.
    private static final String SUBJECT_PREFIX = "\0ids:";

    /// The highest id that `context` may have given to a schema, including those that it has lost.
    public long lastId(RegistryState state, String context) {
        IdLosses handled = handled(state, context);
        int missed = Math.max(count - handled.count, uncleanEpoch >= 0 && uncleanEpoch != handled.uncleanEpoch ? 1 : 0);
        long skipped = missed == 0 ? 0 : (long) missed * IDS_PER_LOSS + branchedMs / MS_PER_ID % FIRST_IDS;
        return state.lastId(context) + skipped;
    }

    /// The changes that make `id`, which is at least [#lastId], the last id of `context`.
    public List<Change> assign(RegistryState state, String context, int id) {
        Change last = new Change.SetLastId(context, id);
        if (new IdLosses(count, uncleanEpoch, 0).equals(handled(state, context))) return List.of(last);
        Config mark = new Config(Map.of(RegistrySetting.ALIAS, count + " " + uncleanEpoch));
        return List.of(last, new Change.SetConfig(subjectOf(context), mark));
    }

    public static boolean isMark(SubjectName subject) {
        return subject.name().startsWith(SUBJECT_PREFIX);
    }

    private static IdLosses handled(RegistryState state, String context) {
        String[] parts = state.subject(subjectOf(context))
                .config()
                .get(RegistrySetting.ALIAS)
                .split(" ", -1);
        return parts.length == 2 ? new IdLosses(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), 0) : NONE;
    }

    private static SubjectName subjectOf(String context) {
        return new SubjectName(SubjectName.DEFAULT_CONTEXT, SUBJECT_PREFIX + context);
    }
}
