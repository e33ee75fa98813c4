/// The node's side of search: which nodes keep an index, the child process, and the way of a request to a copy. Start
/// at [io.chronik.search.node.NodeSearch]. Nothing here may load Lucene.
@NullMarked
package io.chronik.search.node;

import org.jspecify.annotations.NullMarked;
