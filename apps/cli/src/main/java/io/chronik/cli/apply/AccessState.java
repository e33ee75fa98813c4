package io.chronik.cli.apply;

import io.chronik.protocol.identity.IdentityResponse;
import io.chronik.security.acl.AclPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.ScramMechanism;

/// Who may do what in a cluster.
///
/// @param storesAcls false if it has no authorizer
/// @param caller empty at a broker without groups
record AccessState(
        boolean storesAcls,
        AclPolicy policy,
        Map<String, List<ScramMechanism>> users,
        IdentityResponse.Directory directory,
        Optional<IdentityResponse.Identity> caller) {}
