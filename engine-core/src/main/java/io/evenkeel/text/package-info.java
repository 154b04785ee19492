/** Options for text files: line endings and the handling of malformed input. */
@NullMarked
package io.evenkeel.text;

import org.jspecify.annotations.NullMarked;
