/// The `chronik` command. [Chronik] is the entry point, and [Commands] lists the commands. Each subpackage holds
/// one family of commands, such as `topic` or `group`, except for `client` and `output`, which they share, and
/// `aot`.
///
/// Commands that connect to a cluster use the Kafka protocol, through the `admin` module, so most of them also work
/// with Apache Kafka. Start reading at [Chronik], then `client.ClientCommand`. `topic.TopicDelete` is a short
/// example of a command.
@NullMarked
package io.chronik.cli;

import org.jspecify.annotations.NullMarked;
