package io.evenkeel.event;

/**
 * Receives every event in order, one at a time, on a dedicated thread. An action returns only after the listeners have
 * received all its events, so listeners should be fast. They cannot run actions themselves.
 */
@FunctionalInterface
public interface EventListener {

    void on(EngineEvent event);
}
