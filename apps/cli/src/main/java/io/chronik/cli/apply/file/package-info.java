/// The files of `chronik apply`. YAML and JSON become a [Tree], from which [ManifestReader] builds a [DeclaredState].
@NullMarked
package io.chronik.cli.apply.file;

import org.jspecify.annotations.NullMarked;
