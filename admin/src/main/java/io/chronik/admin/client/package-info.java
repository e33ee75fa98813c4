/// The request that lists a cluster's clients, and its response (ADR 0098). Start reading at [ClientQuery].
@NullMarked
package io.chronik.admin.client;

import org.jspecify.annotations.NullMarked;
