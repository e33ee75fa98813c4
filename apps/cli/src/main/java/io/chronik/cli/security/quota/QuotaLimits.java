package io.chronik.cli.security.quota;

import io.chronik.admin.link.ThrottleText;
import io.chronik.metadata.security.QuotaKind;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/// Parses, reads and changes the limits of quotas. A value is a decimal number in its shortest form.
public final class QuotaLimits {
    public static final List<String> NAMES =
            Stream.of(QuotaKind.values()).map(QuotaKind::key).toList();

    private QuotaLimits() {}

    /// A byte rate may have a unit, as in `10MB`.
    public static String parse(String name, String written) {
        if (!NAMES.contains(name))
            throw new Failure("unknown limit " + name + "; choose from " + String.join(", ", NAMES));
        try {
            boolean hasUnit = name.endsWith("_byte_rate") && !written.matches(".*[0-9]");
            double value = hasUnit ? (double) ThrottleText.parse(written) : new BigDecimal(written).doubleValue();
            if (value > 0) return text(value);
        } catch (IllegalArgumentException _) {
            // Reported below.
        }
        throw new Failure(name + " must be a positive number, or for bytes a rate such as 10MB, not " + written);
    }

    /// Sorted by owner.
    public static Map<QuotaOwner, Map<String, String>> all(Admin admin) {
        Map<QuotaOwner, Map<String, String>> quotas = new TreeMap<>(Comparator.comparing(QuotaOwner::toString));
        AdminResults.await(admin.describeClientQuotas(ClientQuotaFilter.all()).entities())
                .forEach((entity, limits) -> limits.forEach(
                        (name, value) -> quotas.computeIfAbsent(QuotaOwner.of(entity), _ -> new TreeMap<>())
                                .put(name, text(value))));
        return quotas;
    }

    /// An absent value removes the limit.
    public static void alter(
            Admin admin, QuotaOwner owner, Map<String, Optional<String>> limits, boolean validateOnly) {
        List<ClientQuotaAlteration.Op> changes = new ArrayList<>();
        limits.forEach((name, value) -> changes.add(
                new ClientQuotaAlteration.Op(name, value.map(Double::valueOf).orElse(null))));
        var options = new AlterClientQuotasOptions().validateOnly(validateOnly);
        AdminResults.await(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(owner.entity(), changes)), options)
                .all());
    }

    private static String text(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }
}
