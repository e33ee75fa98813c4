package io.chronik.registry.api;

/// What the sender of a request is authorized to do.
public interface Permissions {
    Permissions ALL = new Permissions() {
        @Override
        public boolean allows(Access access, String subject) {
            return true;
        }

        @Override
        public boolean allowsGlobally(Access access) {
            return true;
        }
    };

    /// @param subject with its context, unless that is the default one: `orders-value`, `:.staging:orders-value`
    boolean allows(Access access, String subject);

    /// The permission for the config and the mode of the whole registry or of a context.
    boolean allowsGlobally(Access access);
}
