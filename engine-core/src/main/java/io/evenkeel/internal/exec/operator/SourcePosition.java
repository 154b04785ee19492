package io.evenkeel.internal.exec.operator;

import java.util.Optional;

/**
 * The position at which the next read of a source starts. It advances atomically with a job's output: the output's
 * commit includes the name of the {@link #run}, so the output can be asked whether the run was written if the program
 * ended before recording that.
 *
 * <ol>
 *   <li>{@link #commitWith} records which output decides
 *   <li>the output is committed atomically, with the name of the run in it
 *   <li>{@link #moveOn} records the commit
 * </ol>
 *
 * <p>A program that starts after step 1 and before step 3 checks the output first. An output that stores positions
 * itself may do all three steps in one transaction. Used at the driver only, by one thread at a time.
 */
public interface SourcePosition {

    /** Returns its name in the program, for messages. */
    String name();

    /**
     * Returns the run's name: at most 36 letters, digits and hyphens. A run whose output could not be checked is
     * repeated under the same name, and reads the same rows.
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
     * @param place the directory that will hold the name of the run; empty if only the output's writer can query it
     * @throws io.evenkeel.error.EngineException if another run has begun from the same position
     */
    void commitWith(Optional<String> place);

    /** Called when the output is committed. */
    void moveOn();
}
