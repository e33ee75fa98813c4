/// Who sends a request, what the ACLs allow, and what the audit log records. Start reading at [ClientSecurity].
@NullMarked
package io.chronik.api.authorization;

import org.jspecify.annotations.NullMarked;
