package io.evenkeel.internal.rpc;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The allowed messages and their senders. Immutable.
 *
 * @param version both sides need the same
 * @param senders the roles that may send a message, by its class; other classes are rejected
 * @param forms of the messages that are sent for each task, in an order that belongs to the version
 */
public record Protocol(int version, Map<Class<?>, Set<String>> senders, List<MessageForm<?>> forms) {

    /** Copies the tables. */
    public Protocol {
        senders = Map.copyOf(senders);
        forms = List.copyOf(forms);
    }

    boolean allows(Class<?> message, Peer sender) {
        return senders.getOrDefault(message, Set.of()).contains(sender.role());
    }
}
