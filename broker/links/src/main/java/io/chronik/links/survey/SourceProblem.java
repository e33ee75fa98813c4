package io.chronik.links.survey;

import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.DelegationTokenDisabledException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedByAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/// Something could not be read from a link's source. The message has the cause and the fix. The client's exception is
/// not kept, because its text may contain a secret.
public final class SourceProblem extends RuntimeException {
    private static final long serialVersionUID = 1;

    public enum Kind {
        TIMEOUT,
        /// The link's user lacks a permission.
        DENIED,
        /// The source does not have this at all, such as ACLs without an authorizer.
        ABSENT,
        OTHER;

        static Kind of(Throwable failure) {
            return switch (failure) {
                case TimeoutException _ -> TIMEOUT;
                case AuthorizationException _ -> DENIED;
                case SecurityDisabledException _,
                        UnsupportedVersionException _,
                        UnknownTopicOrPartitionException _,
                        DelegationTokenDisabledException _,
                        UnsupportedByAuthenticationException _ -> ABSENT;
                default -> OTHER;
            };
        }
    }

    private final Kind kind;

    public SourceProblem(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
