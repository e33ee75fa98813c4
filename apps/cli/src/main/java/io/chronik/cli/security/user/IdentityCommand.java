package io.chronik.cli.security.user;

import io.chronik.admin.security.IdentityAdmin;
import io.chronik.commands.client.AdministratorCommand;
import org.apache.kafka.clients.admin.Admin;

/// The base class of the commands about groups, logins and revoked users.
abstract class IdentityCommand extends AdministratorCommand {
    @Override
    protected final int run(Admin admin) {
        try (IdentityAdmin identities = new IdentityAdmin(connection.clientProperties())) {
            run(admin, identities);
            return 0;
        }
    }

    abstract void run(Admin admin, IdentityAdmin identities);
}
