/// `chronik topic`: create, list, describe, alter and delete topics with Kafka's admin client. [TopicCommand] lists
/// the subcommands.
@NullMarked
package io.chronik.cli.topic;

import org.jspecify.annotations.NullMarked;
