/** Types shared by file readers and writers: compression codecs, save modes, predicates and bad rows. */
@NullMarked
package io.evenkeel.file;

import org.jspecify.annotations.NullMarked;
