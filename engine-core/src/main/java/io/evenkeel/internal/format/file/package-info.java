/** Files: listing, reading and decompressing inputs, and writing, compressing and committing outputs. */
@NullMarked
package io.evenkeel.internal.format.file;

import org.jspecify.annotations.NullMarked;
