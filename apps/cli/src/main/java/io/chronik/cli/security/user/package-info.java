/// `chronik security user`: manages SCRAM users through `io.chronik.admin.security`. [UserCommand] lists the
/// subcommands.
@NullMarked
package io.chronik.cli.security.user;

import org.jspecify.annotations.NullMarked;
