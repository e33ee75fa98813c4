package io.chronik.metadata;

import io.chronik.metadata.security.DelegationToken;
import io.chronik.metadata.security.ScramKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/// Changes of who may log in and what each may do. All of them came with [MetadataVersions#SECURITY].
public sealed interface SecurityCommand extends Command {
    int MAX_ACLS = 1_000;

    /// The user can log in with what these keys were made of, and no other password, by this mechanism.
    record SetCredential(String user, ScramMechanism mechanism, ScramKeys keys) implements SecurityCommand {}

    record RemoveCredential(String user, ScramMechanism mechanism) implements SecurityCommand {}

    /// Rules in commands of a bounded length.
    static List<Command> ofAcls(List<AclBinding> acls, Function<List<AclBinding>, Command> command) {
        List<Command> commands = new ArrayList<>();
        for (int i = 0; i < acls.size(); i += MAX_ACLS) {
            commands.add(command.apply(acls.subList(i, Math.min(acls.size(), i + MAX_ACLS))));
        }
        return commands;
    }

    record AddAcls(List<AclBinding> acls) implements SecurityCommand {
        public AddAcls {
            acls = List.copyOf(acls);
        }
    }

    record RemoveAcls(List<AclBinding> acls) implements SecurityCommand {
        public RemoveAcls {
            acls = List.copyOf(acls);
        }
    }

    /// A new token, or one that is there with another end.
    record SetToken(DelegationToken token) implements SecurityCommand {}

    record RemoveToken(String id) implements SecurityCommand {}

    /// What is set and what is removed for one user, client, address or default.
    record SetQuotas(ClientQuotaEntity entity, SortedMap<String, Double> set, List<String> removed)
            implements SecurityCommand {
        public SetQuotas {
            set = Collections.unmodifiableSortedMap(new TreeMap<>(set));
            removed = List.copyOf(removed);
        }
    }
}
