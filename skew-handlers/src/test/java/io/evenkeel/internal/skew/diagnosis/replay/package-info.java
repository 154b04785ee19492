@NullMarked
package io.evenkeel.internal.skew.diagnosis.replay;

import org.jspecify.annotations.NullMarked;
