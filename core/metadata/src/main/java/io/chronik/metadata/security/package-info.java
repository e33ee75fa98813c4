/// The security state in the cluster metadata: SCRAM credentials, ACLs, delegation tokens and quotas. All types are
/// immutable and never print a secret. They rely only on Kafka's own types. Start at [SecurityImage].
@NullMarked
package io.chronik.metadata.security;

import org.jspecify.annotations.NullMarked;
