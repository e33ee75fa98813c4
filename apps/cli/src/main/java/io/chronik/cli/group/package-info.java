/// `chronik group`: list, describe, configure, reset and delete groups, and show their timeline. The logic is in
/// `io.chronik.admin.group` and `io.chronik.admin.share`. [GroupCommand] lists the subcommands.
@NullMarked
package io.chronik.cli.group;

import org.jspecify.annotations.NullMarked;
