/// Quota accounting that the controller and the security module share. [QuotaTable] finds the quota that applies to
/// a client, and [TokenBuckets] tracks usage. [MutationQuotas] applies both to the controller's partition changes.
/// It relies on the quotas in the metadata image, and takes the time as an argument.
@NullMarked
package io.chronik.quorum.quota;

import org.jspecify.annotations.NullMarked;
