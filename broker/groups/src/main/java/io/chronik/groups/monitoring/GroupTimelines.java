package io.chronik.groups.monitoring;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The timelines of the groups that this node coordinates. Any thread.
public final class GroupTimelines {
    /// More groups have none. A full journal takes about 50 KB, so a small heap has room for fewer.
    static final int MAX_GROUPS = (int) (Runtime.getRuntime().maxMemory() / (512 * 1024));

    private final Map<String, GroupTimeline> timelines = new ConcurrentHashMap<>();

    GroupTimeline of(String group) {
        return timelines.size() < MAX_GROUPS
                ? timelines.computeIfAbsent(group, _ -> new GroupTimeline())
                : find(group).orElseGet(GroupTimeline::new);
    }

    Optional<GroupTimeline> find(String group) {
        return Optional.ofNullable(timelines.get(group));
    }

    Set<String> groups() {
        return Set.copyOf(timelines.keySet());
    }

    void forget(String group) {
        timelines.remove(group);
    }
}
