/**
 * Typed identifiers. Raw integers are used only inside codecs and inner loops.
 *
 * <p>These records implement {@code equals} and {@code hashCode} explicitly. The JVM bootstraps a record's generated
 * methods on their first call, which takes milliseconds each and would be a tenth of the run time of a very short
 * session.
 */
@NullMarked
package io.evenkeel.id;

import org.jspecify.annotations.NullMarked;
