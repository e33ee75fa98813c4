package io.chronik.search.node;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.search.mapping.SearchRefused;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/// Resolves the names and patterns of a request to the indexed topics that the client may read.
///
/// @param expressions names, patterns with `*`, and after a pattern, exclusions with a leading `-`
/// @param ignoresUnavailable whether a name without an index is skipped, instead of being an error
public record TopicSelector(List<String> expressions, boolean ignoresUnavailable) {
    private static final int MAX_EXPRESSIONS = 1_000;
    private static final int MAX_NAME_CHARS = 249;
    static final Permission READ = Permission.of(ResourceType.TOPIC, AclOperation.READ);
    static final Permission DESCRIBE = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);

    public static TopicSelector of(List<String> expressions) {
        return new TopicSelector(expressions, false);
    }

    /// A name is authorized before it is looked up, so an error does not reveal whether a forbidden topic exists.
    ///
    /// @throws SearchRefused if a named topic is forbidden or has no index
    List<String> resolve(Set<String> indexed, Predicate<String> exists, ClientPermissions permissions) {
        if (expressions.size() > MAX_EXPRESSIONS)
            throw SearchRefused.invalid("A search can name at most " + MAX_EXPRESSIONS + " topics or patterns.");
        SortedSet<String> topics = new TreeSet<>();
        boolean followsPattern = false;
        for (String expression : expressions.isEmpty() ? List.of("*") : expressions) {
            if (expression.isEmpty() || expression.length() > MAX_NAME_CHARS + 1)
                throw SearchRefused.invalid("A topic name must have from 1 to " + MAX_NAME_CHARS + " characters.");
            String pattern = expression.equals("_all") && !indexed.contains(expression) ? "*" : expression;
            if (followsPattern && pattern.startsWith("-")) {
                topics.removeIf(topic -> matches(pattern.substring(1), topic));
            } else if (pattern.contains("*")) {
                followsPattern = true;
                for (String topic : indexed) {
                    if (matches(pattern, topic)
                            && permissions.isAllowed(READ.on(topic))
                            && permissions.isAllowed(DESCRIBE.on(topic))) topics.add(topic);
                }
            } else {
                authorize(pattern, permissions);
                if (indexed.contains(pattern)) topics.add(pattern);
                else if (!ignoresUnavailable) throw notFound(pattern, exists.test(pattern));
            }
        }
        return List.copyOf(topics);
    }

    private static void authorize(String topic, ClientPermissions permissions) {
        // READ implies DESCRIBE, unless an ACL denies it.
        for (Permission needed : List.of(READ, DESCRIBE)) {
            if (!permissions.authorize(needed.on(topic)))
                throw new SearchRefused(
                        403,
                        "security_exception",
                        permissions.principal() + " is not authorized to search [" + topic + "]: it needs "
                                + needed.operation() + " on the topic.");
        }
    }

    private static SearchRefused notFound(String topic, boolean exists) {
        return new SearchRefused(
                404,
                "index_not_found_exception",
                "no such index [" + topic + "]: "
                        + (exists
                                ? "search is not enabled for the topic. Set its config " + SearchConfig.ENABLE
                                        + "=true."
                                : "the topic does not exist."));
    }

    /// Unlike a regular expression, this never backtracks.
    static boolean matches(String pattern, String name) {
        String[] parts = pattern.split("\\*", -1);
        if (parts.length == 1) return pattern.equals(name);
        if (!name.startsWith(parts[0])) return false;
        int from = parts[0].length();
        for (int i = 1; i < parts.length - 1; i++) {
            int found = name.indexOf(parts[i], from);
            if (found < 0) return false;
            from = found + parts[i].length();
        }
        return name.substring(from).endsWith(parts[parts.length - 1]);
    }
}
