package io.evenkeel.internal.format.file;

import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.io.Serializable;

/** The target to which a job's tasks write its output files. Immutable; travels with the tasks. */
public interface OutputTarget extends Serializable {

    /** Begins the files of an attempt, of which nothing is left unless they are published. */
    AttemptOutput open(TaskContext context) throws IOException;
}
