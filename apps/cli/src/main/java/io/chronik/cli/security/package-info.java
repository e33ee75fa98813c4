/// `chronik security`. [SecurityRootCommand] lists the subcommands, which are in the packages `tls` (certificates),
/// `user` (SCRAM users), `acl` and `check`.
@NullMarked
package io.chronik.cli.security;

import org.jspecify.annotations.NullMarked;
