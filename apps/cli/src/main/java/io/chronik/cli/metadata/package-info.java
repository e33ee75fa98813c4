/// `chronik metadata`: prints the metadata log from disk, without a running node. Start reading at [MetadataDump].
@NullMarked
package io.chronik.cli.metadata;

import org.jspecify.annotations.NullMarked;
