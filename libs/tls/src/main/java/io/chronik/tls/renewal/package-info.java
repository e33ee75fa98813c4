/// When certificates expire, and how a node renews its own (`docs/design/security.md`). Time is an argument, and
/// nothing here reads a file.
@NullMarked
package io.chronik.tls.renewal;

import org.jspecify.annotations.NullMarked;
