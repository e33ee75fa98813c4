package io.chronik.partitions.fetch;

import java.util.function.Predicate;

/// The topics that the sender of a fetch may read. Permissions with an equal `basis` allow the same topics, so a
/// fetch session authorizes a topic again only when the basis changes.
public record ReadPermissions(Object basis, Predicate<String> mayRead) implements Predicate<String> {
    public static final ReadPermissions ALL = new ReadPermissions("no ACLs", _ -> true);

    @Override
    public boolean test(String topic) {
        return mayRead.test(topic);
    }
}
