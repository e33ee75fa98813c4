package io.chronik.server;

import io.chronik.host.startup.ReachedCaps;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/// Includes the JVMs of unit tests in the report of unreached caps.
public final class CapRecording implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        ReachedCaps.recordIfRequested();
    }
}
