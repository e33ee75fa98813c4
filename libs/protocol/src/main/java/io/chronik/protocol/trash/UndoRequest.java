package io.chronik.protocol.trash;

import io.chronik.base.Cap;
import io.chronik.base.Tags;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.extension.ExtensionClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Asks whether the disks have room to keep these topics in the trash, if they are deleted now. It is not a
/// [TrashRequest], because an older node rejects an unknown one of those as malformed.
public record UndoRequest(List<String> topics) {
    private static final Cap NAMES_PER_REQUEST = Cap.of("trash.undo.page", 1_000, 1);

    public static Extension<UndoRequest, UndoOutlook> extension() {
        return new Extension<>(Tags.UNDO_OUTLOOK, "the outlook of an undo", UndoRequest.class, UndoOutlook.class);
    }

    /// Blocks. A broker that does not know the request has no objection.
    public UndoOutlook send(ExtensionClient client) {
        Map<String, List<Integer>> fullNodes = new TreeMap<>();
        Set<Integer> silentNodes = new TreeSet<>();
        try {
            for (List<String> page : NAMES_PER_REQUEST.split(topics)) {
                UndoOutlook outlook = client.send(extension(), new UndoRequest(page));
                fullNodes.putAll(outlook.fullNodes());
                silentNodes.addAll(outlook.silentNodes());
            }
        } catch (Failure failure) {
            if (!ExtensionClient.isUnsupported(failure)) throw failure;
        }
        return new UndoOutlook(fullNodes, new ArrayList<>(silentNodes));
    }
}
