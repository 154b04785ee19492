/** The compression formats that an application can specify for input files. */
@NullMarked
package io.evenkeel.packing;

import org.jspecify.annotations.NullMarked;
