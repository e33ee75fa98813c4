/// `chronik transactions`: list, describe and abort transactions. The logic is in `io.chronik.admin.transaction`.
/// [TransactionCommand] lists the subcommands.
@NullMarked
package io.chronik.cli.transaction;

import org.jspecify.annotations.NullMarked;
