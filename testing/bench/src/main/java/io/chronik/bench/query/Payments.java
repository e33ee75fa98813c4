package io.chronik.bench.query;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;

/// Generated JSON records of about 200 bytes with seven fields, 10 ms apart. The same number gives the same record.
record Payments(int count, long startMs) {
    static final int STEP_MS = 10;
    static final int VOCABULARY = 20_000;
    static final List<String> COUNTRIES =
            List.of("BR", "CA", "DE", "ES", "FR", "GB", "IN", "IT", "JP", "MX", "NL", "US");
    static final List<String> STATUSES = List.of("approved", "declined", "pending", "refunded");

    private static final List<String> METHODS = List.of("card", "transfer", "wallet");
    private static final int NOTE_WORDS = 11;

    Payments(int count) {
        this(count, System.currentTimeMillis() - (long) count * STEP_MS);
    }

    long timestampMs(int number) {
        return startMs + (long) number * STEP_MS;
    }

    String json(int number) {
        SplittableRandom random = new SplittableRandom(number);
        StringJoiner note = new StringJoiner(" ");
        for (int i = 0; i < NOTE_WORDS; i++) note.add(word(random));
        return "{\"id\":" + number + ",\"country\":\"" + pick(COUNTRIES, random) + "\",\"status\":\""
                + pick(STATUSES, random)
                + "\",\"method\":\"" + pick(METHODS, random) + "\",\"cents\":" + random.nextInt(100_000)
                + ",\"customer\":\"c" + random.nextInt(100_000) + "\",\"note\":\"" + note + "\"}";
    }

    /// Words are as frequent as in natural text: in inverse proportion to their rank.
    static String word(SplittableRandom random) {
        long rank = (long) Math.pow(VOCABULARY, random.nextDouble());
        StringBuilder word = new StringBuilder();
        for (long rest = rank * 7_919 + 100_000; rest > 0; rest /= 15)
            word.append("aeioubdklmnrstv".charAt((int) (rest % 15)));
        return word.toString();
    }

    static String pick(List<String> values, SplittableRandom random) {
        return values.get(random.nextInt(values.size()));
    }

    /// One record per line.
    Path writeTo(Path file) throws IOException {
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int i = 0; i < count; i++) out.append(json(i)).append('\n');
        }
        return file;
    }
}
