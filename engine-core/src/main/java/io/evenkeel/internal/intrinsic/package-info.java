/** Fast paths for slow methods of the JDK, which the launcher inserts into a program's classes as it loads them. */
@NullMarked
package io.evenkeel.internal.intrinsic;

import org.jspecify.annotations.NullMarked;
