package io.chronik.admin.link;

import java.util.List;
import java.util.Map;

/// A link as the metadata describes it. Producing it asks neither the source nor other nodes.
///
/// @param security the protocol and SASL mechanism towards the source, in words
/// @param throttleBytesPerSecond 0 for no limit
/// @param mirrors the state of each mirror topic, by name
/// @param problems what keeps the link, or a topic of it, from following the source
public record LinkSummary(
        String name,
        String source,
        String sourceClusterId,
        String security,
        LinkState state,
        List<String> topics,
        List<String> excludedTopics,
        long throttleBytesPerSecond,
        List<Synced> synced,
        Map<String, LinkState> mirrors,
        List<String> problems)
        implements LinkResponse {}
