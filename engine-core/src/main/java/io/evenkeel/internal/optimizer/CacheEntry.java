package io.evenkeel.internal.optimizer;

import io.evenkeel.id.NodeId;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.storage.StorageLevel;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * One cache: the identity of its blocks, shared by all cache nodes that stand for it. It refers to plan
 * nodes only weakly, so that it can be the value of a weak map with those nodes as keys. Guarded by the lock of the
 * {@link CacheRegistry}.
 */
final class CacheEntry {

    private final NodeId id;
    private final CallSite site;
    private final StorageLevel level;
    private final CacheNode.Kind kind;
    private final WeakReference<CacheNode> declared;
    private WeakReference<@Nullable CacheNode> planned = new WeakReference<>(null);
    private boolean isActive;

    CacheEntry(CacheNode node) {
        this.kind = node.kind();
        this.id = node.id();
        this.site = node.callSite();
        this.level = node.level();
        this.declared = new WeakReference<>(node);
        this.isActive = level != StorageLevel.NONE;
    }

    NodeId id() {
        return id;
    }

    StorageLevel level() {
        return level;
    }

    /** Returns whether the engine created the cache, and not the program. */
    boolean isInternal() {
        return kind != CacheNode.Kind.PERSISTED;
    }

    /** Returns false after {@code unpersist}. */
    boolean isActive() {
        return isActive;
    }

    void deactivate() {
        isActive = false;
    }

    /** Returns a cache node of this entry on an input. */
    CacheNode nodeOn(PlanNode input) {
        CacheNode node = declared.get();
        return node != null && node.input().equals(input) ? node : new CacheNode(id, site, input, level, kind);
    }

    /** Returns the node that jobs run, if any plan still has it. A plan must not contain two nodes with one id. */
    @Nullable
    CacheNode planned() {
        return planned.get();
    }

    void setPlanned(CacheNode node) {
        planned = new WeakReference<>(node);
    }
}
