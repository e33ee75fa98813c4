package io.chronik.http;

import io.chronik.base.Principals;
import io.chronik.http.auth.UserDirectory;
import java.net.InetAddress;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A directory with the user `ann`, whose password is `secret` or `s:3`, and whose one login is `ann's`.
final class OneUser implements UserDirectory {
    private volatile boolean isLoggedIn = true;

    @Override
    public boolean isAuthorizationEnabled() {
        return true;
    }

    @Override
    public boolean hasUsers() {
        return true;
    }

    @Override
    public boolean admitsAnonymous(InetAddress from) {
        return true;
    }

    @Override
    public UserDirectory.User authenticate(String name, String password) throws UserDirectory.Rejection {
        if (!name.equals("ann") || !Set.of("secret", "s:3").contains(password))
            throw new UserDirectory.Rejection(WRONG_PASSWORD);
        return new UserDirectory.User(Principals.user(name), () -> true);
    }

    @Override
    public UserDirectory.User authenticateToken(String token) throws UserDirectory.Rejection {
        if (!isLoggedIn || !token.equals("ann's")) throw new UserDirectory.Rejection("log in again");
        return new UserDirectory.User(Principals.user("ann"), () -> isLoggedIn);
    }

    @Override
    public String logIn(String name, String password, InetAddress from) throws UserDirectory.Rejection {
        return authenticate(name, password).principal().getName() + "'s";
    }

    @Override
    public void logOut(String token, InetAddress from) {
        isLoggedIn = false;
    }

    @Override
    public void audit(String port, InetAddress from, String user, String mechanism, @Nullable String failure) {}
}
