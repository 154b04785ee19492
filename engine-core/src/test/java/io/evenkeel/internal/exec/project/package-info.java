@NullMarked
package io.evenkeel.internal.exec.project;

import org.jspecify.annotations.NullMarked;
