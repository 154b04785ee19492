package io.evenkeel.internal.launcher;

/** The launcher's exit codes. For an interrupted process, the JVM exits with 130 or 143. */
enum ExitCode {
    DONE(0),
    JOB_FAILED(1),
    WRONG_USAGE(2),
    PROGRAM_NOT_FOUND(3);

    private final int value;

    ExitCode(int value) {
        this.value = value;
    }

    int value() {
        return value;
    }
}
