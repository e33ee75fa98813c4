package io.chronik.metadata.controller.links;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.link.AccessEntry;
import io.chronik.metadata.link.AccessOrigin;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSync;
import io.chronik.metadata.link.SharedAccess;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/// Stores a link's [SharedAccess], as far as the metadata version allows.
final class AccessRecords {
    private AccessRecords() {}

    static boolean areWhole(ClusterImage image) {
        return MetadataVersions.finalized(image) >= MetadataVersions.SHARED_ACCESS;
    }

    /// Empty if the image has it.
    static List<Command> store(ClusterImage image, Link link, SharedAccess next) {
        if (!areWhole(image)) return storeInLink(image, link, next.entries());
        String clusterId = link.source().clusterId();
        SharedAccess stored = image.links().access().getOrDefault(clusterId, SharedAccess.NONE);
        Map<AccessEntry, AccessOrigin> changes = new HashMap<>(next.entries());
        stored.entries().forEach((entry, origin) -> {
            if (!changes.remove(entry, origin)) changes.putIfAbsent(entry, AccessOrigin.FORGOTTEN);
        });
        List<Command> commands = new ArrayList<>(LinkCommand.TrackAccess.of(clusterId, changes));
        // After the entries, so that a decision that is cut short takes them over again.
        if (!stored.term().equals(next.term())) commands.add(new LinkCommand.SetAccessTerm(clusterId, next.term()));
        for (Link each : image.links().linksFrom(clusterId)) commands.addAll(storeInLink(image, each, Map.of()));
        return commands;
    }

    /// The form before metadata version 10 has only copied ACLs and quotas, and ends with the link.
    private static List<Command> storeInLink(ClusterImage image, Link link, Map<AccessEntry, AccessOrigin> entries) {
        LinkSync sync = image.links().syncOf(link.name());
        Set<AclBinding> acls = new HashSet<>();
        Map<ClientQuotaEntity, SortedMap<String, Double>> quotas =
                new TreeMap<>(Comparator.comparing(Object::toString));
        sync.quotas().keySet().forEach(entity -> quotas.put(entity, new TreeMap<>()));
        entries.forEach((entry, origin) -> {
            if (!origin.isCopy()) return;
            if (entry instanceof AccessEntry.Acl(AclBinding acl)) acls.add(acl);
            if (entry instanceof AccessEntry.Quota quota)
                quotas.computeIfAbsent(quota.entity(), _ -> new TreeMap<>()).put(quota.key(), quota.value());
        });
        List<Command> commands = new ArrayList<>();
        commands.addAll(SecurityCommand.ofAcls(
                without(acls, sync.acls()), some -> new LinkCommand.TrackLinkAcls(link.name(), some)));
        commands.addAll(SecurityCommand.ofAcls(
                without(sync.acls(), acls), some -> new LinkCommand.UntrackLinkAcls(link.name(), some)));
        quotas.forEach((entity, values) -> {
            if (!values.equals(sync.quotasOf(entity)))
                commands.add(new LinkCommand.TrackLinkQuotas(link.name(), entity, values));
        });
        return commands;
    }

    private static List<AclBinding> without(Set<AclBinding> acls, Set<AclBinding> others) {
        return acls.stream()
                .filter(acl -> !others.contains(acl))
                .sorted(Comparator.comparing(AclBinding::toString))
                .toList();
    }
}
