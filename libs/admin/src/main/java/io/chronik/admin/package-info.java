/// The administrative client that the CLI and the console share. It queries and changes a cluster over the Kafka
/// protocol and interprets the results, but does not present them. It relies on Kafka's admin client, and on
/// `NodeClient` for requests that the admin client lacks. What a node needs too is in `io.chronik.protocol`.
///
/// All calls block. Errors are thrown as a `Failure` with a one-line message for the user. Start reading at the
/// subpackage for your subject.
@NullMarked
package io.chronik.admin;

import org.jspecify.annotations.NullMarked;
