/// `chronik storage`: the commands for the object store.
@NullMarked
package io.chronik.cli.storage;

import org.jspecify.annotations.NullMarked;
