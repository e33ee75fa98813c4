io.chronik.registry.RegistryFeature
