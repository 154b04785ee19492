/** The rows and answers that tasks return to the driver: their encoding, and the limit on their size. */
@NullMarked
package io.evenkeel.internal.exec.result;

import org.jspecify.annotations.NullMarked;
