package io.evenkeel.internal.id;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the handle of a broadcast variable knows about its value without fetching it. */
public enum BroadcastKind {
    /** A map, set or list whose lookups call only methods of their argument. */
    TABLE,
    OTHER;

    private static final Set<Class<?>> TABLES = Set.of(
            HashMap.class,
            LinkedHashMap.class,
            HashSet.class,
            LinkedHashSet.class,
            ArrayList.class,
            List.of().getClass(),
            List.of(0).getClass(),
            Set.of().getClass(),
            Set.of(0).getClass(),
            Map.of().getClass(),
            Map.of(0, 0).getClass());

    public static BroadcastKind of(@Nullable Object value) {
        return value != null && TABLES.contains(value.getClass()) ? TABLE : OTHER;
    }
}
