package io.chronik.tiers.restore.plan;

import io.chronik.host.config.NodeConfig;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.security.SecurityImage;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.Protection;
import io.chronik.tls.Admission;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Compares how a backup's cluster was secured with how the restored one will be.
///
/// @param protections those that the restoring node has
/// @param admission the restoring node's certificate, with which the cluster requires TLS
/// @param superUsers its static `super.users`
public record RestoredSecurity(Set<Protection> protections, Optional<Admission> admission, String superUsers) {
    private static final String AUTHORITIES = "chronik.tls.authorities";
    private static final String SUPER_USERS = "super.users";
    private static final List<Protection> TLS =
            List.of(Protection.CLIENT_TLS, Protection.INTERNAL_TLS, Protection.HTTP_TLS);

    /// Blocks on the disk.
    public static RestoredSecurity of(NodeConfig config) {
        Set<Protection> protections = Protection.of(config);
        Optional<Admission> admission = Admission.of(config);
        if (admission.isPresent()) protections.addAll(EnumSet.complementOf(EnumSet.copyOf(Protection.OF_DENIAL)));
        if (config.listeners().httpAddress().isEmpty()) protections.add(Protection.HTTP_TLS);
        return new RestoredSecurity(
                protections, admission, config.settings().text(SUPER_USERS).orElse(""));
    }

    static boolean hadAuthorization(BackupPoint point) {
        return !point.image().security().acls().isEmpty()
                || !mode(point).equals(SecurityMode.OFF)
                || point.details().protections().orElse(Set.of()).contains(Protection.AUTHORIZATION);
    }

    /// What the backup's cluster had and this node lacks.
    public Set<Protection> missing(BackupPoint point) {
        Set<Protection> had = EnumSet.noneOf(Protection.class);
        point.details().protections().ifPresent(had::addAll);
        if (hadAuthorization(point)) had.add(Protection.AUTHORIZATION);
        else had.removeAll(Protection.OF_DENIAL);
        if (mode(point).equals(SecurityMode.REQUIRED)) had.addAll(TLS);
        // Users are the only sign of a SASL listener in an older point.
        if (point.details().protections().isEmpty()
                && hadUsers(point)
                && !protections.contains(Protection.AUTHORIZATION)) had.add(Protection.CLIENT_AUTHENTICATION);
        had.removeAll(protections);
        if (had.contains(Protection.DENY_BY_DEFAULT))
            had.removeAll(List.of(Protection.ACL_REQUIRED, Protection.NO_ANONYMOUS_SUPER_USER));
        return had;
    }

    private static boolean hadUsers(BackupPoint point) {
        return !point.image().security().credentials().isEmpty()
                || (point.secrets() == BackupPoint.Secrets.OMITTED
                        && point.image().links().links().isEmpty());
    }

    /// The restored cluster-wide settings. The backup's CAs are never trusted, since one may have been retired.
    SortedMap<String, String> settings(BackupPoint point) {
        SortedMap<String, String> settings = new TreeMap<>(point.image().configOf(ClusterImage.ALL_NODES));
        settings.keySet().removeAll(List.of(SecurityMode.NAME, AUTHORITIES));
        admission.ifPresent(admitted -> {
            settings.put(SecurityMode.NAME, SecurityMode.REQUIRED);
            settings.put(AUTHORITIES, admitted.authorities());
        });
        String others = superUsersOf(point);
        newAdministrator(point)
                .ifPresent(admin -> settings.put(SUPER_USERS, others.isBlank() ? admin : others + ";" + admin));
        return settings;
    }

    /// Present if the node's CA can certify none of the super users.
    private Optional<String> newAdministrator(BackupPoint point) {
        return admission
                .map(admitted -> ",O=" + admitted.organization())
                .filter(suffix -> !superUsersOf(point).contains(suffix))
                .map(suffix -> "User:CN=admin" + suffix);
    }

    private String superUsersOf(BackupPoint point) {
        return point.image().configOf(ClusterImage.ALL_NODES).getOrDefault(SUPER_USERS, superUsers);
    }

    List<String> notes(BackupPoint point) {
        List<String> notes = new ArrayList<>();
        if (admission.isPresent()) {
            notes.add(
                    SecurityMode.NAME
                            + " is required, and only the CAs of `chronik security admit` are trusted. Complete the setup with `chronik security rotate`.");
        } else if (!mode(point).equals(SecurityMode.OFF)) {
            notes.add(SecurityMode.NAME + " was " + mode(point)
                    + " and is off, because the new nodes have no certificates. Run `chronik security init --directory NEW-DIR --admin NEW-USER`"
                    + ", and then `chronik security finish --directory NEW-DIR`.");
        }
        newAdministrator(point).ifPresent(admin -> notes.add(admin + " was added to " + SUPER_USERS + "."));
        if (hadAuthorization(point) || !point.image().security().equals(SecurityImage.EMPTY)) {
            notes.add(
                    "Users, passwords, certificates, group members and ACLs that were revoked after the backup point are back. Revoke them again. Logins were not restored.");
        }
        return notes;
    }

    private static String mode(BackupPoint point) {
        return SecurityMode.of(point.image().configOf(ClusterImage.ALL_NODES));
    }
}
