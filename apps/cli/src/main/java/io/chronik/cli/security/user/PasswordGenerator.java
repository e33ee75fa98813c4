package io.chronik.cli.security.user;

import java.security.SecureRandom;

/// Generates strong random passwords.
public final class PasswordGenerator {
    /// No character that is special in a shell, a properties file or a JAAS entry.
    private static final String LETTERS = "abcdefghijkmnopqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";
    /// 32 characters from 57 give 186 bits of entropy.
    private static final int LENGTH = 32;

    private PasswordGenerator() {}

    public static String password() {
        SecureRandom random = new SecureRandom();
        StringBuilder password = new StringBuilder(LENGTH);
        for (int i = 0; i < LENGTH; i++) password.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        return password.toString();
    }
}
