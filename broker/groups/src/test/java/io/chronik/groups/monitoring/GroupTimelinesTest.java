package io.chronik.groups.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GroupTimelinesTest {
    @Test
    void aGroupBeyondTheLimitDisplacesNoneAndGetsTheNextFreePlace() {
        GroupTimelines timelines = new GroupTimelines();
        GroupTimeline first = timelines.of("0");
        for (int i = 1; i < GroupTimelines.MAX_GROUPS; i++) timelines.of(Integer.toString(i));

        timelines.of("late");
        assertThat(timelines.find("late")).isEmpty();
        assertThat(timelines.of("0")).isSameAs(first);

        timelines.forget("1");
        GroupTimeline late = timelines.of("late");
        assertThat(timelines.find("late")).containsSame(late);
    }
}
