package io.chronik.tiers.backup.point;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Exempts a point from thinning, and counts its retention from `sinceMs`. The object's key says it all, so one
/// listing finds them. Earlier releases ignore it.
public record KeptPoint(PointId point, long sinceMs) {
    static final String PREFIX = "backups/kept/";
    private static final Pattern KEY = Pattern.compile(PREFIX + "(.+)\\.(\\d{1,18})");

    String key() {
        return PREFIX + point.key().substring(PointId.PREFIX.length()) + "." + sinceMs;
    }

    static Optional<KeptPoint> ofKey(String key) {
        Matcher parts = KEY.matcher(key);
        if (!parts.matches()) return Optional.empty();
        return PointId.ofKey(PointId.PREFIX + parts.group(1))
                .map(point -> new KeptPoint(point, Long.parseLong(parts.group(2))));
    }
}
