io.chronik.security.SecurityFeature
