/// SCRAM users ([UserAdmin]) and lists of ACLs ([ListedAcl]), through Kafka's admin client.
@NullMarked
package io.chronik.admin.security;

import org.jspecify.annotations.NullMarked;
