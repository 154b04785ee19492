@NullMarked
package io.evenkeel.internal.rule;

import org.jspecify.annotations.NullMarked;
