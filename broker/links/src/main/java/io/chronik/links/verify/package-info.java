/// The node's part of `chronik link verify`: it reads a link's source with the stored credentials, and returns
/// offsets, settings and checksums. A promotion compares both sides in the node. The comparison is in
/// `io.chronik.admin.link.verify`.
@NullMarked
package io.chronik.links.verify;

import org.jspecify.annotations.NullMarked;
