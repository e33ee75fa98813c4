package io.chronik.server.sentinel;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/// The main class of the watchdog process. It pings the node continuously. When the node has not responded within
/// the limit, it closes the node's client connections, and new ones as they arrive, until the node responds again.
///
/// The protocol on the standard streams, with [SentinelProcess] on the node's side:
///
///     sentinel                      node
///     ?                     -->           a question; the next one after the answer and a pause
///                           <--     1     the answer, a digit: by which factor the node's timeouts are extended
///     watching              -->           after the first answer: it may do what it is for
///     forbidden REASON      -->           it may not, and ends
///     silent MS ENDED       -->           the node answers again, after so long; so many connections were ended
///
/// When its input ends, the node has exited, and the sentinel exits too.
final class Sentinel {
    static final String QUESTION = "?";

    static final String WATCHING = "watching";
    static final String FORBIDDEN = "forbidden ";
    static final String SILENT = "silent ";

    /// The interval of scans for connections that were established despite the refusals.
    private static final long LOOK_AGAIN_MS = 1_000;

    private static final int INPUT = 0;

    private final SocketCalls calls;
    private final ClientSockets clients;
    private final long pauseMs;
    private final StallDetector silence;
    private final InputStream in = new FileInputStream(FileDescriptor.in);
    private final OutputStream out = new FileOutputStream(FileDescriptor.out);

    private boolean asked;
    private boolean watching;
    private long nextQuestionMs;
    private long nextLookMs;
    private boolean acting;
    private long ended;

    private Sentinel(SocketCalls calls, ClientSockets clients, long limitMs) {
        this.calls = calls;
        this.clients = clients;
        this.pauseMs = Math.max(1, limitMs / 5);
        this.silence = new StallDetector(limitMs, 2 * pauseMs, nowMs());
    }

    /// The node's process id, the limit in milliseconds, and the ports of its clients, separated by commas.
    public static void main(String[] arguments) throws IOException {
        long pid = Long.parseLong(arguments[0]);
        long limitMs = Long.parseLong(arguments[1]);
        Set<Integer> ports = new TreeSet<>();
        for (String port : arguments[2].split(",", -1)) ports.add(Integer.parseInt(port));
        SocketCalls calls = new SocketCalls();
        calls.leaveTerminal();
        new Sentinel(calls, new ClientSockets(calls, pid, ports), limitMs).watch();
    }

    /// Returns when the node has exited, or if the sentinel lacks the permission to act.
    private void watch() throws IOException {
        while (true) {
            if (!asked && nowMs() >= nextQuestionMs) ask();
            boolean[] readable = calls.awaitReadable(awaited(), waitMs());
            silence.pass(nowMs());
            if (readable[0]) {
                int answer = in.read();
                if (answer < 0) return;
                silence.extendBy(answer - '0');
                onAnswer();
                if (!watching && !mayWatch()) return;
            } else if (watching && silence.isTooLong()) {
                act(readable);
            }
        }
    }

    private void ask() throws IOException {
        asked = true;
        say(QUESTION);
    }

    private List<Integer> awaited() {
        List<Integer> awaited = new ArrayList<>(List.of(INPUT));
        awaited.addAll(clients.listeners());
        return awaited;
    }

    /// While the node is responsive, a wait never exceeds one ping interval, because a longer one counts as a stall
    /// of the sentinel itself.
    private long waitMs() {
        long nowMs = nowMs();
        if (acting) return Math.max(0, Math.min(pauseMs, nextLookMs - nowMs));
        if (!asked) return Math.max(0, nextQuestionMs - nowMs);
        return Math.min(pauseMs, Math.max(1, silence.leftMs()));
    }

    private void onAnswer() throws IOException {
        asked = false;
        long nowMs = nowMs();
        nextQuestionMs = nowMs + pauseMs;
        if (acting) {
            clients.release();
            say(SILENT + silence.silentMs() + " " + ended);
        }
        acting = false;
        ended = 0;
        silence.onAnswer(nowMs);
    }

    /// The node has responded, so by now it has granted this process the ptrace permission.
    private boolean mayWatch() throws IOException {
        try {
            clients.tryOut();
        } catch (IOException forbidden) {
            say(FORBIDDEN + forbidden.getMessage());
            return false;
        }
        watching = true;
        say(WATCHING);
        return true;
    }

    private void act(boolean[] readable) throws IOException {
        if (!acting || nowMs() >= nextLookMs) {
            ended += clients.end();
            acting = true;
            nextLookMs = nowMs() + LOOK_AGAIN_MS;
            return;
        }
        boolean waiting = false;
        for (boolean each : readable) waiting |= each;
        if (!waiting) return;
        int refused = clients.refuse();
        ended += refused;
        // Readable, but nothing to accept: stop polling until the next scan.
        if (refused == 0) clients.release();
    }

    private void say(String line) throws IOException {
        out.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
