package io.chronik.admin.link;

import java.util.List;

/// The responses to [LinkRequest]s. None holds a secret.
public sealed interface LinkResponse permits LinkResponse.Links, LinkPlan, LinkSummary, LinkStatus, Promotion {
    record Links(List<LinkSummary> links) implements LinkResponse {}
}
