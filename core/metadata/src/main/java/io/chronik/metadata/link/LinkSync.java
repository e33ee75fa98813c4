package io.chronik.metadata.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/// What following a link's source has resulted in. A link removes or changes only ACLs, quotas and group
/// offsets that it added itself, so it has to remember them. From metadata version 10 on, ACLs and quotas are in
/// [SharedAccess] instead.
///
/// @param problems what could not be followed at the last attempt
/// @param quotas with the values that the link set
public record LinkSync(
        List<Problem> problems,
        PSet<AclBinding> acls,
        PMap<ClientQuotaEntity, PMap<String, Double>> quotas,
        PMap<CopiedOffset.Key, CopiedOffset> offsets) {

    public static final LinkSync EMPTY =
            new LinkSync(List.of(), HashTreePSet.empty(), HashTreePMap.empty(), HashTreePMap.empty());

    /// @param topic empty if the problem is not about one topic
    /// @param text the cause, and what to do
    public record Problem(String topic, String text) {
        public static Problem ofLink(String text) {
            return new Problem("", text);
        }

        public String describe() {
            return topic.isEmpty() ? text : "Topic " + topic + ": " + text;
        }
    }

    public LinkSync {
        problems = List.copyOf(problems);
    }

    public Map<String, Double> quotasOf(ClientQuotaEntity entity) {
        Map<String, Double> known = quotas.get(entity);
        return known == null ? Map.of() : known;
    }

    public LinkSync withProblems(List<Problem> changed) {
        return new LinkSync(changed, acls, quotas, offsets);
    }

    public LinkSync withAcls(PSet<AclBinding> changed) {
        return new LinkSync(problems, changed, quotas, offsets);
    }

    public LinkSync withQuotas(ClientQuotaEntity entity, Map<String, Double> values) {
        return new LinkSync(
                problems,
                acls,
                values.isEmpty() ? quotas.minus(entity) : quotas.plus(entity, HashTreePMap.from(values)),
                offsets);
    }

    public LinkSync withOffsets(String group, String topic, Map<Integer, CopiedOffset> byPartition) {
        PMap<CopiedOffset.Key, CopiedOffset> all = offsets;
        for (var entry : byPartition.entrySet()) {
            var key = new CopiedOffset.Key(group, topic, entry.getKey());
            all = entry.getValue().equals(CopiedOffset.FORGOTTEN) ? all.minus(key) : all.plus(key, entry.getValue());
        }
        return new LinkSync(problems, acls, quotas, all);
    }

    /// The ACLs and quotas.
    public List<AccessEntry> entries() {
        List<AccessEntry> all = new ArrayList<>(AccessEntry.ofQuotas(quotas));
        acls.forEach(acl -> all.add(new AccessEntry.Acl(acl)));
        return all;
    }
}
