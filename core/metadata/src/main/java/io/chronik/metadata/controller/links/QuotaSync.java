package io.chronik.metadata.controller.links;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.security.QuotaEntities;
import io.chronik.metadata.link.LinkSync;
import io.chronik.metadata.memory.MemoryLimits;
import io.chronik.metadata.memory.MetadataAdmission;
import io.chronik.metadata.security.QuotaKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/// Makes this cluster's client quotas follow those of a link's source. A value that someone has set here takes
/// precedence, and is never changed or removed.
public final class QuotaSync {
    private final ClusterImage image;
    private final String link;
    private final LinkSync sync;
    private final MetadataAdmission admission;
    private final List<Command> commands = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    private QuotaSync(ClusterImage image, String link, MemoryLimits memory) {
        this.image = image;
        this.link = link;
        this.sync = image.links().syncOf(link);
        this.admission = new MetadataAdmission(image, memory);
    }

    /// `source` are all quotas of the source. Returns what cannot be copied, and why.
    public static Decision<List<String>> follow(
            ClusterImage image, String link, Map<ClientQuotaEntity, Map<String, Double>> source, MemoryLimits memory) {
        QuotaSync quotas = new QuotaSync(image, link, memory);
        Stream.concat(source.keySet().stream(), quotas.sync.quotas().keySet().stream())
                .distinct()
                .sorted(Comparator.comparing(ClientQuotaEntity::toString))
                .forEach(entity -> quotas.follow(entity, source.getOrDefault(entity, Map.of())));
        return new Decision<>(quotas.commands, quotas.problems);
    }

    private void follow(ClientQuotaEntity entity, Map<String, Double> source) {
        Map<String, Double> present = image.security().quotasOf(entity);
        Map<String, Double> tracked = sync.quotasOf(entity);
        SortedMap<String, Double> copied = new TreeMap<>(source);
        copied.entrySet().removeIf(quota -> !isValid(entity, quota.getKey(), quota.getValue()));
        copied.keySet()
                .removeIf(key -> present.containsKey(key) && !present.get(key).equals(tracked.get(key)));

        SortedMap<String, Double> set = new TreeMap<>(copied);
        set.entrySet().removeIf(quota -> quota.getValue().equals(present.get(quota.getKey())));
        List<String> removed = tracked.entrySet().stream()
                .filter(quota -> !copied.containsKey(quota.getKey()))
                .filter(quota -> quota.getValue().equals(present.get(quota.getKey())))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        try {
            if (!set.isEmpty() || !removed.isEmpty()) {
                Command change = new SecurityCommand.SetQuotas(entity, set, removed);
                admission.admitSecurity(List.of(change));
                commands.add(change);
            }
            if (!copied.equals(tracked)) commands.add(new LinkCommand.TrackLinkQuotas(link, entity, copied));
        } catch (PolicyViolationException rejected) {
            problems.add("The quotas of " + entity.entries() + " are not copied. " + rejected.getMessage());
        }
    }

    private boolean isValid(ClientQuotaEntity entity, String key, double value) {
        Optional<String> problem = QuotaEntities.problem(entity.entries())
                .or(() -> QuotaKind.problem(key, value, entity.entries().containsKey(ClientQuotaEntity.IP)));
        problem.ifPresent(
                why -> problems.add("The quota " + key + " of " + entity.entries() + " is not copied: " + why));
        return problem.isEmpty();
    }
}
