package io.chronik.server.security;

import java.util.Arrays;
import java.util.Random;

/// Corrupts messages and files at random, for tests of parsers.
public final class Corruption {
    private static final long SCALE = Long.getLong("test.scale", 1);

    private Corruption() {}

    /// How many cases a test tries: `few`, multiplied by `-Dtest.scale` for a longer run by hand.
    public static long count(int few) {
        return few * SCALE;
    }

    /// The result always differs from `message`.
    public static byte[] of(byte[] message, Random random) {
        byte[] corrupted = message.clone();
        while (Arrays.equals(corrupted, message)) {
            corrupted = switch (random.nextInt(4)) {
                case 0 -> Arrays.copyOf(message, random.nextInt(message.length + 1));
                case 1 -> {
                    byte[] longer = Arrays.copyOf(message, message.length + 1 + random.nextInt(20_000));
                    Arrays.fill(longer, message.length, longer.length, (byte) random.nextInt(256));
                    yield longer;
                }
                case 2 -> {
                    byte[] noise = new byte[random.nextInt(300)];
                    random.nextBytes(noise);
                    yield noise;
                }
                default -> {
                    byte[] changed = message.clone();
                    for (int i = random.nextInt(3); i >= 0; i--)
                        changed[random.nextInt(changed.length)] = (byte) random.nextInt(256);
                    yield changed;
                }
            };
        }
        return corrupted;
    }
}
