package io.chronik.cli.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.cluster.TopicDetails;
import io.chronik.protocol.DurationText;
import io.chronik.protocol.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/// The header with which `chronik produce --delay` tells share groups when a record is due.
record DueHeader(Duration delay) {
    /// The default of `chronik.share.delay.header`.
    static final String NAME = "chronik.due";

    /// `headers`, and the due time of a record that is sent at `nowMs`.
    List<Header> addedTo(List<Header> headers, long nowMs) {
        List<Header> all = new ArrayList<>(headers);
        all.add(new RecordHeader(NAME, Long.toString(nowMs + delay.toMillis()).getBytes(UTF_8)));
        return all;
    }

    /// Fails if the delay is longer than the topic's retention. The check is skipped if the topic does not exist yet,
    /// or if the user may not read its settings.
    void checkRetention(Admin admin, String topic) {
        List<TopicDetails.Setting> settings;
        try {
            settings = TopicDetails.settings(admin, topic);
        } catch (Failure unknown) {
            return;
        }
        for (TopicDetails.Setting setting : settings) {
            if (!setting.key().equals(TopicConfig.RETENTION_MS_CONFIG) || setting.value() == null) continue;
            long retentionMs = Long.parseLong(setting.value().strip());
            if (retentionMs >= 0 && delay.toMillis() > retentionMs) {
                throw new Failure("--delay is longer than the retention of topic " + topic + " ("
                        + DurationText.text(Duration.ofMillis(retentionMs))
                        + "); shorten the delay, or raise retention.ms with `chronik topic alter`");
            }
        }
    }
}
