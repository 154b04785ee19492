package io.evenkeel.internal.memory;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.config.Alias;
import io.evenkeel.internal.config.Setting;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the heap is divided. Immutable.
 *
 * @param mode one amount for storage and execution, or fixed shares
 * @param fraction unified: share of the heap, less the reserve, that storage and execution have together
 * @param storageFraction unified: share of that amount that execution takes from storage only as a last resort
 * @param storageMemoryFraction static: share of the heap for storage
 * @param shuffleMemoryFraction static: share of the heap for shuffles and aggregation
 * @param offHeap the size of off-heap memory
 * @param notice a message for the user about the choice of the mode
 */
public record MemorySettings(
        MemoryLayout.Mode mode,
        double fraction,
        double storageFraction,
        double storageMemoryFraction,
        double shuffleMemoryFraction,
        ByteSize offHeap,
        Optional<String> notice) {

    public static final Setting<Double> FRACTION = Setting.fraction(
                    "evenkeel.memory.fraction",
                    0.6,
                    0.01,
                    0.95,
                    "Fraction of the heap for storage and execution memory together, after a reserve of 300"
                            + " MB (two thirds of a heap under 450 MB).")
            .withAliases("spark.memory.fraction");

    public static final Setting<Double> STORAGE_FRACTION = Setting.fraction(
                    "evenkeel.memory.storageFraction",
                    0.5,
                    0,
                    1,
                    "Fraction of the storage and execution memory in which a task evicts cached blocks only"
                            + " if it would fail otherwise.")
            .withAliases("spark.memory.storageFraction");

    public static final Setting<Boolean> USE_LEGACY_MODE = Setting.flag(
                    "evenkeel.memory.useLegacyMode",
                    false,
                    "Whether to divide the heap into the fixed shares evenkeel.storage.memoryFraction and"
                            + " evenkeel.shuffle.memoryFraction. Setting either of them also selects this mode.")
            .withAliases("spark.memory.useLegacyMode");

    public static final Setting<Double> STORAGE_MEMORY_FRACTION = Setting.fraction(
                    "evenkeel.storage.memoryFraction",
                    0.6,
                    0,
                    1,
                    "Legacy mode: fraction of the heap for storage, of which 90 % is used.")
            .withAliases("spark.storage.memoryFraction");

    public static final Setting<Double> SHUFFLE_MEMORY_FRACTION = Setting.fraction(
                    "evenkeel.shuffle.memoryFraction",
                    0.2,
                    0.01,
                    1,
                    "Legacy mode: fraction of the heap for shuffles and aggregation, of which 80 % is used.")
            .withAliases("spark.shuffle.memoryFraction");

    public static final Setting<Boolean> OFF_HEAP_ENABLED = Setting.flag(
                    "evenkeel.memory.offHeap.enabled",
                    false,
                    "Whether to use off-heap memory for datasets cached with OFF_HEAP, and for the encoded"
                            + " records of sorts, large groups and shuffles. Set the amount with"
                            + " evenkeel.memory.offHeap.size.")
            .withAliases(
                    Alias.of("spark.memory.offHeap.enabled"),
                    Alias.of("spark.unsafe.offHeap").givingWay());

    public static final Setting<ByteSize> OFF_HEAP_SIZE = Setting.size(
                    "evenkeel.memory.offHeap.size",
                    new ByteSize(0),
                    "b",
                    new ByteSize(0),
                    new ByteSize(Long.MAX_VALUE),
                    "Off-heap memory of each executor if evenkeel.memory.offHeap.enabled is true. It is"
                            + " additional to the heap, and is divided like the heap by"
                            + " evenkeel.memory.storageFraction.")
            .withAliases("spark.memory.offHeap.size");

    public static final Setting<Boolean> FAIL_ON_LEAK = Setting.flag(
            "evenkeel.memory.failOnLeak",
            false,
            "For tests of the engine: whether a task fails if it ends without releasing its memory."
                    + " Otherwise a warning names the memory consumer.");

    public static final Setting<Integer> FORCED_SPILL_INTERVAL = Setting.integer(
            "evenkeel.memory.forcedSpillInterval",
            0,
            0,
            Integer.MAX_VALUE,
            "For tests of the engine: if it is n, every n-th request for execution memory that other operators of the task"
                    + " could serve spills them first. 0 turns this off.");

    /** Rejects static fractions whose sum exceeds the heap. */
    public MemorySettings {
        if (mode == MemoryLayout.Mode.STATIC && storageMemoryFraction + shuffleMemoryFraction > 1) {
            throw new EngineException(
                    ErrorCode.INVALID_CONFIGURATION,
                    STORAGE_MEMORY_FRACTION.key() + " (" + storageMemoryFraction + ") and "
                            + SHUFFLE_MEMORY_FRACTION.key() + " (" + shuffleMemoryFraction
                            + ") together are more than 1, the whole heap; lower one of them");
        }
    }

    public static MemorySettings from(Configuration configuration) {
        boolean legacy = configuration.get(USE_LEGACY_MODE);
        boolean chosen = configuration.isSet(USE_LEGACY_MODE);
        String shares = Stream.of(STORAGE_MEMORY_FRACTION, SHUFFLE_MEMORY_FRACTION)
                .filter(configuration::isSet)
                .map(Setting::key)
                .collect(Collectors.joining(" and "));
        Optional<String> notice = Optional.empty();
        if (!shares.isEmpty() && chosen && !legacy) {
            notice = Optional.of(shares + " has no effect, because " + USE_LEGACY_MODE.key() + " is false; "
                    + FRACTION.key() + " and " + STORAGE_FRACTION.key() + " divide the heap");
        } else if (!shares.isEmpty() && !chosen) {
            legacy = true;
            notice = Optional.of("the heap is divided by fixed shares, because " + shares
                    + " is set; to let storage and execution use each other's free memory, unset it and set "
                    + FRACTION.key() + " and "
                    + STORAGE_FRACTION.key());
        }
        return new MemorySettings(
                legacy ? MemoryLayout.Mode.STATIC : MemoryLayout.Mode.UNIFIED,
                configuration.get(FRACTION),
                configuration.get(STORAGE_FRACTION),
                configuration.get(STORAGE_MEMORY_FRACTION),
                configuration.get(SHUFFLE_MEMORY_FRACTION),
                offHeap(configuration),
                notice);
    }

    private static ByteSize offHeap(Configuration configuration) {
        if (!configuration.get(OFF_HEAP_ENABLED)) {
            return new ByteSize(0);
        }
        ByteSize size = configuration.get(OFF_HEAP_SIZE);
        if (size.bytes() == 0) {
            throw new EngineException(
                    ErrorCode.INVALID_CONFIGURATION,
                    OFF_HEAP_ENABLED.key() + " is true, but " + OFF_HEAP_SIZE.key()
                            + " is 0: set it to the amount of off-heap memory, such as 1g");
        }
        return size;
    }

    /** Returns the layout of off-heap memory. */
    public PoolLayout offHeapPool() {
        return PoolLayout.unified(offHeap.bytes(), storageFraction);
    }
}
