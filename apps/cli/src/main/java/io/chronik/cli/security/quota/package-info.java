/// `chronik security quota`. [QuotaOwner] and [QuotaLimits] are also the syntax of quotas in `chronik apply`.
@NullMarked
package io.chronik.cli.security.quota;

import org.jspecify.annotations.NullMarked;
