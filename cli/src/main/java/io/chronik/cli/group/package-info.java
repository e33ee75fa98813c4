/// `chronik group`: list, describe, reset and delete consumer groups, and show their timeline. The logic is in
/// `io.chronik.admin.group`. [GroupCommand] lists the subcommands.
@NullMarked
package io.chronik.cli.group;

import org.jspecify.annotations.NullMarked;
