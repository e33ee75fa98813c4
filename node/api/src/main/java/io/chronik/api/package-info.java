/// What an optional service can use of a node (`docs/design/features.md`). A service compiles against this module
/// and the libraries, and never against the node itself.
///
/// Start reading at [Service].
@NullMarked
package io.chronik.api;

import org.jspecify.annotations.NullMarked;
