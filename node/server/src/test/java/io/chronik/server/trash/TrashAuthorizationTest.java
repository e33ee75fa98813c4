package io.chronik.server.trash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.protocol.trash.TrashRequest;
import io.chronik.protocol.trash.TrashRequest.PurgeFromTrash;
import io.chronik.protocol.trash.TrashRequest.RestoreFromTrash;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class TrashAuthorizationTest {
    /// Each permission is written as `DELETE old`.
    private record Granted(Set<String> permissions) implements ClientPermissions {
        @Override
        public KafkaPrincipal principal() {
            return KafkaPrincipal.ANONYMOUS;
        }

        @Override
        public boolean authorize(ResourcePermission requested) {
            return isAllowed(requested);
        }

        @Override
        public boolean isAllowed(ResourcePermission requested) {
            return permissions.contains(requested.permission().operation() + " " + requested.name());
        }

        @Override
        public boolean isAllowedOnAny(ResourceType type, AclOperation operation) {
            return false;
        }
    }

    private static RestoreFromTrash restore(String name, boolean force) {
        return new RestoreFromTrash("old", Optional.empty(), Optional.of(name), Map.of(), force);
    }

    private static void assertThatItNeedsExactly(TrashRequest request, String... needed) {
        TrashAuthorization.check(request, new Granted(Set.of(needed)));
        for (String missing : needed) {
            Set<String> others = new HashSet<>(Set.of(needed));
            others.remove(missing);
            assertThatThrownBy(() -> TrashAuthorization.check(request, new Granted(others)), "without %s", missing)
                    .isInstanceOf(AuthorizationException.class);
        }
    }

    @Test
    void eachChangeNeedsItsPermissions() {
        assertThatItNeedsExactly(restore("old", true), "DELETE old", "CREATE old");
        assertThatItNeedsExactly(restore("new", true), "DELETE old", "READ old", "CREATE new");
        assertThatItNeedsExactly(new PurgeFromTrash(Set.of("a", "b"), Optional.empty()), "DELETE a", "DELETE b");
    }

    @Test
    void additionalReadersNeedForceFromAClientThatManagesAcls() {
        SortedSet<String> readers = new TreeSet<>(Set.of("User:bob"));
        Granted manager = new Granted(Set.of("ALTER kafka-cluster"));

        assertThatThrownBy(() -> AdditionalReaders.check(readers, "old", "new", true, new Granted(Set.of())))
                .isInstanceOf(AuthorizationException.class)
                .hasMessageNotContaining("bob");
        assertThatThrownBy(() -> AdditionalReaders.check(readers, "old", "new", false, manager))
                .hasMessageContaining("User:bob");
        assertThat(AdditionalReaders.check(readers, "old", "new", true, manager))
                .isPresent();
    }
}
