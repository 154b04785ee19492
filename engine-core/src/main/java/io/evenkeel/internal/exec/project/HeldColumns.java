package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.vector.Vector;

/** How values are made of columns, and these. Nobody writes to the array. */
@SuppressWarnings("ArrayRecordComponent") // shared for reading
record HeldColumns(RowForm form, Vector[] columns) {}
