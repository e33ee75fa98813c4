/// The links of one node, and the requests that clients send about them.
///
/// Start reading at [NodeLinks], then [LinkService].
@NullMarked
package io.chronik.links.service;

import org.jspecify.annotations.NullMarked;
