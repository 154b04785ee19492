package io.evenkeel.internal.storage.store;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.util.List;
import java.util.ServiceLoader;

/**
 * The stores besides the local disk that are on the class path. Stateless; they are loaded once, at the first such
 * path.
 */
final class RemoteStores {

    private static final List<RemoteStore> FOUND =
            ServiceLoader.load(RemoteStore.class, RemoteStore.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();

    private RemoteStores() {}

    /**
     * Returns the store of a path.
     *
     * @throws EngineException if there is none, naming what to add to the class path
     */
    static RemoteStore of(StorePath path) {
        String scheme = path.uri().getScheme();
        return FOUND.stream()
                .filter(store -> store.supports(scheme))
                .findFirst()
                .orElseThrow(() -> new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        path
                                + ": only local files can be read and written without the module evenkeel-io-hadoop;"
                                + " add it and its dependencies to the class path (docs/stores.md)"));
    }
}
