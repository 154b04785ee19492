package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.storage.StorageLevel;

/** Converts storage levels to Spark's. Stateless. */
final class StorageLevels {

    private StorageLevels() {}

    static org.apache.spark.storage.StorageLevel of(StorageLevel level) {
        return org.apache.spark.api.java.StorageLevels.create(
                level.usesDisk(), level.usesMemory(), level.usesOffHeap(), level.isDeserialized(), level.copies());
    }
}
