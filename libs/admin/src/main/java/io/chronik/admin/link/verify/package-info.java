/// Compares the topics of a cluster link with their source, for `chronik link verify`.
///
/// Both sides are read through a [ClusterReader]. The command reads the mirrors itself, with a [DirectReader]. Only
/// the nodes have the source's credentials, so it reads the source through a node ([RelayedReader]), which returns
/// checksums and never a record's contents. Start reading at [LinkVerifier].
@NullMarked
package io.chronik.admin.link.verify;

import org.jspecify.annotations.NullMarked;
