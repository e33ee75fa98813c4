/// `chronik node`: list, drain and decommission the nodes of a running cluster, and change the metadata quorum. The
/// logic is in `io.chronik.admin.cluster`. [NodeCommand] lists the subcommands, and [NodeRemove] uses most of the
/// parts.
@NullMarked
package io.chronik.cli.member;

import org.jspecify.annotations.NullMarked;
