/** Reading stored files: compression detection, decompression, and the independent units of splittable formats. */
@NullMarked
package io.evenkeel.internal.format.compression;

import org.jspecify.annotations.NullMarked;
