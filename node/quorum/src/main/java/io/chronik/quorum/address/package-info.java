/// Lets a cluster start again after its nodes' addresses have changed, without a restored copy ever contacting the
/// original cluster (`docs/design/membership.md`).
///
/// Start reading at [AddressBook], which decides where to contact a node. [AddressChange] detects a move at
/// startup, and [AddressAnnouncer] tells the other nodes.
@NullMarked
package io.chronik.quorum.address;

import org.jspecify.annotations.NullMarked;
