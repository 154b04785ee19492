package io.evenkeel.internal.packages;

import java.util.function.Consumer;
import org.eclipse.aether.transfer.AbstractTransferListener;
import org.eclipse.aether.transfer.TransferEvent;

/** Reports each fetched jar and its source. Thread-safe if its consumer is: several jars are fetched at a time. */
final class FetchedFiles extends AbstractTransferListener {

    private final Consumer<String> progress;

    FetchedFiles(Consumer<String> progress) {
        this.progress = progress;
    }

    @Override
    public void transferSucceeded(TransferEvent event) {
        String name = event.getResource().getResourceName();
        if (name.endsWith(".jar")) {
            progress.accept("fetched " + name.substring(name.lastIndexOf('/') + 1) + " from "
                    + event.getResource().getRepositoryUrl());
        }
    }
}
