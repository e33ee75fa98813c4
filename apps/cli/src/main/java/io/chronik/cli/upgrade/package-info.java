/// `chronik cluster upgrade`: checks a cluster before and during a rolling upgrade, and finalizes it
/// (`docs/design/metadata.md`). The commands use only requests that earlier releases serve.
/// [io.chronik.cli.upgrade.UpgradeStatus] has the decisions.
@NullMarked
package io.chronik.cli.upgrade;

import org.jspecify.annotations.NullMarked;
