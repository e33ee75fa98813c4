/// `chronik dev`: a multi-node cluster on this machine, for development. Each node is a `chronik start` process,
/// and [DevClusterFile] records them. Start reading at [DevCluster].
@NullMarked
package io.chronik.cli.dev;

import org.jspecify.annotations.NullMarked;
