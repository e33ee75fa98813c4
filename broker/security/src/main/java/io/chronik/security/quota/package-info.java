/// Enforces client quotas on bytes and request time, and the limits on new connections. The quotas come from the
/// metadata image, and `io.chronik.server.quota` does the accounting. Start at [ClientQuotas] or
/// [ConnectionQuotas].
@NullMarked
package io.chronik.security.quota;

import org.jspecify.annotations.NullMarked;
