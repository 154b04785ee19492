@NullMarked
package io.evenkeel.internal.codegen;

import org.jspecify.annotations.NullMarked;
