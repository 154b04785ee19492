package io.evenkeel.dataset;

import io.evenkeel.internal.checkpoint.LostRows;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.exec.operator.NumberOperator;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.format.file.WrittenPart;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.SourceNode;
import io.evenkeel.internal.plan.SplitOrder;
import io.evenkeel.internal.plan.UnstablePlacement;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32;

/**
 * A fingerprint that shows whether a restarted application computes the same rows in the same partitions. It does not
 * cover the behavior of user functions. Immutable.
 *
 * @param hash a hash of the operators, their partitioning and the input, which is the same in every JVM
 * @param splits a hash of where the partitions of the sources begin and end, then its form in earlier releases
 * @param changing the call site of the nondeterministic operator, if there is one
 */
record RepeatedPlan(int hash, List<Integer> splits, Optional<String> changing) {

    /** Returns the fingerprint of a dataset. May run jobs to choose the range bounds of sorts. */
    static RepeatedPlan of(Dataset<?> dataset) {
        RangeBounds.settle(dataset.session, dataset.node);
        Optional<String> changing = changing(dataset.node)
                .or(() -> SplitOrder.firstDependent(dataset.session.optimizer().withCachedData(dataset.node))
                        .map(node -> node.callSite().toString()));
        return new RepeatedPlan(hash(dataset.session, dataset.node, new HashSet<>()), splits(dataset.node), changing);
    }

    /**
     * Returns the call site of a local checkpoint in the plan. A restarted application computes its rows again, from a
     * lineage that the fingerprint cannot see, so only checksums show whether they are the same.
     */
    static Optional<String> localCheckpoint(PlanNode plan) {
        return PlanOrder.of(plan).stream()
                .filter(node -> node instanceof SourceNode source && source.source() instanceof LostRows)
                .findFirst()
                .map(node -> node.callSite().toString());
    }

    /**
     * Returns what prevents resuming a run whose partitions an earlier release has written without checksums.
     *
     * @param hasKnownSplits whether the ledger has the hash of the {@link #splits}
     */
    static Optional<String> unverifiable(PlanNode plan, boolean hasKnownSplits) {
        return localCheckpoint(plan)
                .or(() -> UnstablePlacement.find(plan, hasKnownSplits)
                        .map(node -> node.callSite()
                                + ", which the release that started the run may have partitioned differently"));
    }

    /**
     * Returns whether the partition or the number of a row depends on what the fingerprint cannot see, such as a function
     * or a broadcast value. Otherwise each partition is computed from its own part of the input alone.
     */
    static boolean needsChecksums(PlanNode plan) {
        return localCheckpoint(plan).isPresent()
                || PlanOrder.of(plan).stream()
                        .anyMatch(node -> node instanceof ExchangeNode
                                || (node instanceof PipeNode pipe && pipe.operator() instanceof NumberOperator));
    }

    /** Earlier releases left out the selected parts. Without any, both hashes are equal, as an empty CRC is zero. */
    private static List<Integer> splits(PlanNode plan) {
        int hash = 0;
        CRC32 selected = new CRC32();
        for (PlanNode node : PlanOrder.of(plan)) {
            if (node instanceof SourceNode source) {
                hash = 31 * hash + Arrays.hashCode(source.source().boundaries());
                for (String part : source.source().selectedParts()) {
                    selected.update((part + '\n').getBytes(StandardCharsets.UTF_8));
                }
            }
        }
        return List.of(hash + (int) selected.getValue(), hash);
    }

    private static Optional<String> changing(PlanNode node) {
        if (node.determinism() != Determinism.INDETERMINATE) {
            return Optional.empty();
        }
        return node.inputs().stream()
                .flatMap(input -> changing(input).stream())
                .findFirst()
                .or(() -> Optional.of(node.callSite().toString()));
    }

    private static int hash(EngineSession session, PlanNode node, Set<Integer> seen) {
        if (!seen.add(node.id().value())) {
            return 0;
        }
        int hash = Objects.hash(node.getClass().getSimpleName(), node.partitions());
        if (node instanceof SourceNode source) {
            hash = 31 * hash + hash(source.source());
        } else if (node instanceof ExchangeNode exchange) {
            hash = 31 * hash + hash(session, exchange.partitioning());
        }
        for (PlanNode input : node.inputs()) {
            hash = 31 * hash + hash(session, input, seen);
        }
        return hash;
    }

    private static int hash(EngineSession session, Partitioning partitioning) {
        List<Object> bounds = partitioning instanceof Partitioning.Range range
                ? range.bounds().get()
                : null;
        int ofBounds = bounds == null
                ? 0
                : Arrays.hashCode(EncodedRows.encode(bounds, session.codecs()).bytes());
        return 31 * partitioning.describe().hashCode() + ofBounds;
    }

    private static int hash(RowSource<?> source) {
        int hash = source.describe().hashCode();
        if (source instanceof FileSource<?> files) {
            for (StoredFile file : files.files()) {
                hash = 31 * hash + hash(file);
            }
            return hash;
        }
        for (int i = 0; i < source.partitions(); i++) {
            Serializable split = source.split(i);
            if (split instanceof EncodedRows rows) {
                hash = 31 * hash + Arrays.hashCode(rows.bytes());
            } else if (split instanceof WrittenPart part) {
                hash = 31 * hash + part.toString().hashCode();
            }
        }
        return hash;
    }

    private static int hash(StoredFile file) {
        return Objects.hash(file.path().toString(), file.size(), Math.floorDiv(file.modifiedMicros(), 1000));
    }
}
