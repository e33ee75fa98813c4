package io.chronik.server.net.frame;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.IntegerUnixChannelOption;

/// While much of a frame is still to come, the kernel tells of it when a good piece has gathered, and not of each
/// packet (`SO_RCVLOWAT`, Linux). On the connection's event loop.
public final class LowWaterMark {
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVLOWAT = 18;
    private static final ChannelOption<Integer> OPTION =
            new IntegerUnixChannelOption("SO_RCVLOWAT", SOL_SOCKET, SO_RCVLOWAT);

    private static final int PIECE_BYTES = 64 << 10;

    /// So much of what is awaited may have left the socket already, in a TLS record that is not whole.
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
