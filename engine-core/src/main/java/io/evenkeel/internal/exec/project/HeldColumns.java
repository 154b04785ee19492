package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;

/** How values are made of columns, and these. Nobody writes to the array. */
@SuppressWarnings("ArrayRecordComponent") // shared for reading
record HeldColumns(RowForm form, Object[] columns) {}
