package io.chronik.sql.copies.child;

import io.chronik.admin.scan.ClusterSource;
import io.chronik.admin.scan.TopicSource;
import io.chronik.api.child.ChildAccess;
import io.chronik.api.child.ChildServer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The main class of the child process that writes copies.
public final class CopyChild implements ChildServer.Handler<CopyCall, WrittenFile> {
    private @Nullable ChildAccess access;
    private @Nullable TopicSource source;
    private @Nullable ParquetWriter writer;

    private CopyChild() {}

    public static void main(String[] arguments) {
        ChildServer.serve(CopyCall.PROTOCOL, CopyChild::new);
    }

    @Override
    public synchronized WrittenFile handle(CopyCall call) {
        if (writer == null || !call.access().equals(access)) {
            if (source != null) source.close();
            access = call.access();
            source = new ClusterSource(access.clientProperties());
            writer = new ParquetWriter(source, call.bytesPerSecond());
        }
        return writer.write(call.topic(), call.range(), call.maxBytes(), Path.of(call.path()));
    }
}
