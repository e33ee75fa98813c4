/// The permissions that the core's APIs require, and the readers of their changes for the audit log. They are
/// written in the vocabulary of `io.chronik.server.authorization`, and follow Kafka's behaviour in every request
/// version. [CoreAuthorization] lists them. [RecordAuthorization] is a good first example.
@NullMarked
package io.chronik.server.authorization.core;

import org.jspecify.annotations.NullMarked;
