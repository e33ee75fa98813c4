/// `chronik client`: the applications that use a cluster. Start reading at [ClientsCommand].
@NullMarked
package io.chronik.cli.inventory;

import org.jspecify.annotations.NullMarked;
