package io.chronik.metadata;

import io.chronik.base.Cap;
import io.chronik.metadata.security.DelegationToken;
import io.chronik.metadata.security.Login;
import io.chronik.metadata.security.Revocation;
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

/// Changes to credentials, ACLs, delegation tokens, quotas, groups and logins.
public sealed interface SecurityCommand extends Command {
    Cap MAX_ACLS = Cap.of("metadata.acls-per-command", 1_000, 1);

    /// Sets the user's SCRAM credential for one mechanism, replacing any previous one.
    record SetCredential(String user, ScramMechanism mechanism, ScramKeys keys) implements SecurityCommand {}

    record RemoveCredential(String user, ScramMechanism mechanism) implements SecurityCommand {}

    /// Splits ACLs into commands of bounded size.
    static List<Command> ofAcls(List<AclBinding> acls, Function<List<AclBinding>, Command> command) {
        List<Command> commands = new ArrayList<>();
        for (var part : MAX_ACLS.split(acls)) commands.add(command.apply(part));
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

    /// Creates a token, or changes its expiry time.
    record SetToken(DelegationToken token) implements SecurityCommand {}

    record RemoveToken(String id) implements SecurityCommand {}

    /// Sets and removes the quotas of one user, client id, IP address or default.
    record SetQuotas(ClientQuotaEntity entity, SortedMap<String, Double> set, List<String> removed)
            implements SecurityCommand {
        public SetQuotas {
            set = Collections.unmodifiableSortedMap(new TreeMap<>(set));
            removed = List.copyOf(removed);
        }
    }

    record SetMembers(String group, List<String> added, List<String> removed) implements SecurityCommand {
        public SetMembers {
            added = List.copyOf(added);
            removed = List.copyOf(removed);
        }
    }

    record SetRevocation(String user, Revocation revocation) implements SecurityCommand {}

    record AddLogin(Login login) implements SecurityCommand {}

    record RemoveLogin(String id) implements SecurityCommand {}
}
