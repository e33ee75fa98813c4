/// Identifies the user behind an HTTP request, and rejects requests that another web site has forged.
///
/// [Authenticator] handles passwords, sessions and anonymous access. [HostCheck] and [CrossSiteCheck] protect against
/// DNS rebinding and cross-site request forgery. The security feature supplies the [UserDirectory] and the
/// [MonitoringAuthorizer]. Start reading at [Authenticator].
@NullMarked
package io.chronik.http.auth;

import org.jspecify.annotations.NullMarked;
