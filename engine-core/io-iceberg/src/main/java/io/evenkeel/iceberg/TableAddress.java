package io.evenkeel.iceberg;

import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.parquet.LibraryCalls;
import io.evenkeel.internal.parquet.TableStorage;
import java.util.function.Supplier;

/** Where a table is, or is to be created. Immutable. */
record TableAddress(String name, Supplier<TableHome> connection) {

    static TableAddress ofLocation(String path) {
        String location = TableStorage.locate(path);
        return new TableAddress(location, () -> new DirectoryHome(location));
    }

    String title() {
        return "Iceberg table " + name;
    }

    <T> T translated(ErrorCode code, LibraryCalls<T> calls) {
        return LibraryCalls.translated(title(), code, calls);
    }
}
