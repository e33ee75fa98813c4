package io.chronik.base;

import java.util.Optional;

/// How ACLs name the subjects of the schema registry. Kafka has no such resource type, so a subject is a CLUSTER
/// resource with a prefixed name. Kafka allows that type only the name `kafka-cluster`, so no other ACL, and no
/// wildcard, can match a subject by accident (`docs/design/schema-registry.md`).
public final class SubjectAcls {
    /// As a PREFIXED pattern, this matches all subjects.
    public static final String PREFIX = "subject:";

    private SubjectAcls() {}

    public static String resourceName(String subject) {
        return PREFIX + subject;
    }

    /// The subject, or prefix of subjects, that the name of a CLUSTER resource stands for.
    public static Optional<String> subjectOf(String resourceName) {
        return resourceName.startsWith(PREFIX)
                ? Optional.of(resourceName.substring(PREFIX.length()))
                : Optional.empty();
    }
}
