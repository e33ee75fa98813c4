package io.chronik.metadata;

import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSync;
import io.chronik.metadata.link.Mirror;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/// Changes to cluster links and their mirror topics. All require [MetadataVersions#OPERATIONS].
public sealed interface LinkCommand extends Command {
    /// Creates a link, or replaces its definition.
    record SetLink(Link link) implements LinkCommand {}

    /// Removes a link with its [Mirror] records. The topics, ACLs and quotas that it copied stay.
    record RemoveLink(String name) implements LinkCommand {}

    /// Marks a topic as a mirror, or changes its state.
    record SetMirror(Mirror mirror) implements LinkCommand {}

    record SetLinkProblems(String link, List<LinkSync.Problem> problems) implements LinkCommand {
        public SetLinkProblems {
            problems = List.copyOf(problems);
        }
    }

    /// Records that a link has added these ACLs.
    record TrackLinkAcls(String link, List<AclBinding> acls) implements LinkCommand {
        public TrackLinkAcls {
            acls = List.copyOf(acls);
        }
    }

    record UntrackLinkAcls(String link, List<AclBinding> acls) implements LinkCommand {
        public UntrackLinkAcls {
            acls = List.copyOf(acls);
        }
    }

    /// Records all quota values that a link has set for `entity`.
    record TrackLinkQuotas(String link, ClientQuotaEntity entity, SortedMap<String, Double> values)
            implements LinkCommand {
        public TrackLinkQuotas {
            values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        }
    }
}
