/// `chronik security check`. [ObservedSecurity] collects the facts from the nodes, and [SecurityChecks] turns them
/// into findings.
@NullMarked
package io.chronik.cli.security.check;

import org.jspecify.annotations.NullMarked;
