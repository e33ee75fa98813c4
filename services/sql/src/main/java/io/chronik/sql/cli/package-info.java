/// `chronik sql`: runs queries and prints their results, once or in a shell. Start reading at [SqlCommand]. Only
/// [SqlShell] and [ShellInput] use JLine, which a single query does not load.
@NullMarked
package io.chronik.sql.cli;

import org.jspecify.annotations.NullMarked;
