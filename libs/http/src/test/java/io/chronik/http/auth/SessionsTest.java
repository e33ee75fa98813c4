package io.chronik.http.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class SessionsTest {
    private final Sessions sessions = new Sessions();

    private String begin(String user) {
        return sessions.begin(new UserDirectory.User(new KafkaPrincipal("User", user), () -> true), 0);
    }

    @Test
    void aSessionLastsWhileItIsUsed() {
        String token = begin("ann");
        assertThat(sessions.use(token, Sessions.IDLE_MS)).isPresent();
        assertThat(sessions.use(token, 2 * Sessions.IDLE_MS)).isPresent();
        assertThat(sessions.use(token, 3 * Sessions.IDLE_MS + 1)).isEmpty();
    }

    @Test
    void aSessionEndsWithItsUsersPassword() {
        AtomicBoolean isValid = new AtomicBoolean(true);
        String token = sessions.begin(new UserDirectory.User(new KafkaPrincipal("User", "ann"), isValid::get), 0);
        assertThat(sessions.use(token, 0)).isPresent();

        isValid.set(false);

        assertThat(sessions.use(token, 0)).isEmpty();
    }

    @Test
    void theSessionLimitOfOneUserDoesNotAffectOthers() {
        String other = begin("ann");
        String first = begin("bob");
        for (int i = 0; i < Sessions.MAX_PER_USER; i++) begin("bob");
        assertThat(sessions.use(first, 0)).isEmpty();
        assertThat(sessions.use(other, 0)).isPresent();
    }
}
