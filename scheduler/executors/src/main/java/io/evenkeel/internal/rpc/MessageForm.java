package io.evenkeel.internal.rpc;

import java.io.IOException;

/**
 * The binary format of a class of messages that is sent so often that Java serialisation, which describes each class
 * every time, would take longer than the work that they request. Stateless.
 */
public interface MessageForm<M> {

    /** Returns the class that has this format. */
    Class<M> type();

    void write(M message, MessageOutput out) throws IOException;

    M read(MessageInput in) throws IOException;
}
