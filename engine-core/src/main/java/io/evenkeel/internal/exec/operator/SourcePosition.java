package io.evenkeel.internal.exec.operator;

import java.util.Optional;

/**
 * From where a source is read the next time. It moves on together with the output of a job, or not at all: the output has the
 * name of the {@link #run} in its own commit, so that it can be asked whether the run is written where a program ended before
 * it could say so.
 *
 * <ol>
 *   <li>{@link #commitWith} notes which output decides
 *   <li>the output is committed, all at once, with the name of the run in it
 *   <li>{@link #moveOn} notes that it is
 * </ol>
 *
 * <p>Whoever starts after 1 and before 3 asks the output first. An output that keeps positions itself may do all three steps in
 * one transaction. Used at the driver only, by one thread at a time.
 */
public interface SourcePosition {

    /** What the program calls it, for messages. */
    String name();

    /**
     * Names the run in 36 letters, digits and hyphens at most. A run whose output could not be asked is done again under its name,
     * and reads the same.
     */
    String run();

    /**
     * Called before a directory is prepared as the output. An earlier save of the same rows may have failed although its
     * commit took effect.
     *
     * @throws io.evenkeel.error.EngineException if an output already has the run
     */
    default void requireUnwritten() {}

    /**
     * Called before the output can be committed.
     *
     * @param place the directory in which the name of the run will stand; empty if only who writes the output can ask for it
     * @throws io.evenkeel.error.EngineException if another run has begun from the same position
     */
    void commitWith(Optional<String> place);

    /** Called when the output is committed. */
    void moveOn();
}
