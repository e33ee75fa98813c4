package io.chronik.metadata.controller.topics;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.internals.Topic;

/// Finds the topics whose names differ from new ones only in `.` and `_`.
final class NameCollisions {
    private NameCollisions() {}

    /// Some of `existing`, with all that collide with a valid one of `names`. It looks up each spelling of the names,
    /// unless there are more spellings than topics.
    static Collection<String> candidates(List<String> names, Set<String> existing) {
        List<String> found = new ArrayList<>();
        double lookups = 0;
        for (String name : names) {
            if (!Topic.hasCollisionChars(name) || !Topic.isValid(name)) continue;
            char[] chars = Topic.unifyCollisionChars(name).toCharArray();
            int[] places = IntStream.range(0, chars.length)
                    .filter(i -> chars[i] == '_')
                    .toArray();
            lookups += Math.pow(2, places.length);
            if (lookups > existing.size()) return existing;
            for (int dots = 0; dots < (1 << places.length); dots++) {
                for (int i = 0; i < places.length; i++) chars[places[i]] = ((dots >> i) & 1) == 1 ? '.' : '_';
                String spelling = new String(chars);
                if (existing.contains(spelling)) found.add(spelling);
            }
        }
        return found;
    }
}
