/// Who may do what: one table with a row for each API ([AuthorizationTable]), the decisions by the cluster's rules
/// ([Authority]), and [Rights], which stands before the handlers of clients' listeners and runs on both. Start there.
/// [AuditLog] writes down decisions, and the administrative changes that [AdminChanges] reads from responses.
@NullMarked
package io.chronik.server.authorization;

import org.jspecify.annotations.NullMarked;
