package io.chronik.cli.security.user;

import java.security.SecureRandom;

/// Passwords that nobody guesses.
public final class PasswordGenerator {
    /// Nothing that a shell, a properties file or a JAAS line would read as its own.
    private static final String LETTERS = "abcdefghijkmnopqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";
    /// Of log2(57) bits each: 186.
    private static final int LENGTH = 32;

    private PasswordGenerator() {}

    public static String password() {
        SecureRandom random = new SecureRandom();
        StringBuilder password = new StringBuilder(LENGTH);
        for (int i = 0; i < LENGTH; i++) password.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        return password.toString();
    }
}
