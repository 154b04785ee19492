/** Compression libraries, and how they are loaded in this JVM. */
@NullMarked
package io.evenkeel.internal.codec.compression;

import org.jspecify.annotations.NullMarked;
