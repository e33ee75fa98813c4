package io.chronik.net.frame;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.IntegerUnixChannelOption;

/// Raises `SO_RCVLOWAT` (Linux) while much of a frame is outstanding, so that the kernel wakes the event loop once
/// per large chunk instead of once per packet. Runs on the connection's event loop.
public final class LowWaterMark {
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVLOWAT = 18;
    private static final ChannelOption<Integer> OPTION =
            new IntegerUnixChannelOption("SO_RCVLOWAT", SOL_SOCKET, SO_RCVLOWAT);

    private static final int PIECE_BYTES = 64 << 10;

    /// Up to this many of the awaited bytes may have been read already, as part of an incomplete TLS record.
    private static final int RECORD_BYTES = 16 << 10;

    private final Channel channel;
    private boolean raised;

    public LowWaterMark(Channel channel) {
        this.channel = channel;
    }

    /// The peer is going to send at least `bytes` before it waits for anything.
    public void await(int bytes) {
        boolean wanted = bytes >= PIECE_BYTES + RECORD_BYTES;
        if (wanted == raised || !(channel instanceof EpollSocketChannel) || !channel.isOpen()) return;
        raised = wanted;
        channel.config().setOption(OPTION, wanted ? PIECE_BYTES : 1);
    }
}
