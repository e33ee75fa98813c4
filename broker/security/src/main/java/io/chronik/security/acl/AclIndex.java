package io.chronik.security.acl;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/// Finds the ACLs that match a resource. Immutable.
final class AclIndex {
    private final Map<ResourcePattern, List<AclBinding>> byPattern = new HashMap<>();
    private final int[] prefixLengths;

    AclIndex(Collection<AclBinding> acls) {
        for (AclBinding acl : acls)
            byPattern.computeIfAbsent(acl.pattern(), _ -> new ArrayList<>(2)).add(acl);
        prefixLengths = byPattern.keySet().stream()
                .filter(pattern -> pattern.patternType() == PatternType.PREFIXED)
                .mapToInt(pattern -> pattern.name().length())
                .distinct()
                .toArray();
    }

    List<AclBinding> matching(ResourceType type, String name) {
        List<AclBinding> found = new ArrayList<>(with(type, name, PatternType.LITERAL));
        found.addAll(with(type, ResourcePattern.WILDCARD_RESOURCE, PatternType.LITERAL));
        for (int length : prefixLengths) {
            if (length <= name.length()) found.addAll(with(type, name.substring(0, length), PatternType.PREFIXED));
        }
        return found;
    }

    private List<AclBinding> with(ResourceType type, String name, PatternType patternType) {
        return byPattern.getOrDefault(new ResourcePattern(type, name, patternType), List.of());
    }
}
