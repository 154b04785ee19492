/** Writes verdicts for terminals, tools and browsers. Every string from a log is sanitized first. */
@NullMarked
package io.evenkeel.internal.skew.diagnosis.report;

import org.jspecify.annotations.NullMarked;
