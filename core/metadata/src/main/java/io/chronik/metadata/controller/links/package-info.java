/// The controller's decisions about cluster links (`docs/design/links.md`). What they need to know about a
/// source is an argument.
///
/// [LinkDefinitions] and [MirrorTransitions] decide an operator's requests. [MirrorTopics], [AclSync] and [QuotaSync]
/// make this cluster follow the source; repeating one of them with the same input yields no commands.
@NullMarked
package io.chronik.metadata.controller.links;

import org.jspecify.annotations.NullMarked;
