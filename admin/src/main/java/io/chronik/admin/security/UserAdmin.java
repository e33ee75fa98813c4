package io.chronik.admin.security;

import io.chronik.admin.AdminResults;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;

/// Who can log in by SCRAM.
public final class UserAdmin {
    /// As many as Kafka's tools take. A password that is made here is long enough to need none.
    static final int ITERATIONS = 4_096;

    private UserAdmin() {}

    public static Collection<UserScramCredentialsDescription> all(Admin admin) {
        return AdminResults.await(admin.describeUserScramCredentials().all()).values();
    }

    /// The mechanisms by which `user` can log in; empty when there is no such user.
    public static List<ScramMechanism> mechanisms(Admin admin, String user) {
        return all(admin).stream()
                .filter(known -> known.name().equals(user))
                .flatMap(known -> known.credentialInfos().stream())
                .map(ScramCredentialInfo::mechanism)
                .toList();
    }

    /// Whatever else the user could log in with had the old password, and goes.
    public static void replace(Admin admin, String user, List<ScramMechanism> wanted, String password) {
        List<ScramMechanism> before = mechanisms(admin, user);
        for (ScramMechanism mechanism : wanted) AdminResults.await(set(admin, user, mechanism, password));
        for (ScramMechanism mechanism : before)
            if (!wanted.contains(mechanism)) AdminResults.await(delete(admin, user, mechanism));
    }

    /// The password itself stays here: what is sent was derived from it.
    public static Future<Void> set(Admin admin, String user, ScramMechanism mechanism, String password) {
        return alter(
                admin,
                user,
                new UserScramCredentialUpsertion(user, new ScramCredentialInfo(mechanism, ITERATIONS), password));
    }

    public static Future<Void> delete(Admin admin, String user, ScramMechanism mechanism) {
        return alter(admin, user, new UserScramCredentialDeletion(user, mechanism));
    }

    /// A request changes one thing of a user, as Kafka has it.
    private static Future<Void> alter(Admin admin, String user, UserScramCredentialAlteration change) {
        Map<String, ? extends Future<Void>> answers =
                admin.alterUserScramCredentials(List.of(change)).values();
        return AdminResults.resultFor(user, answers);
    }
}
