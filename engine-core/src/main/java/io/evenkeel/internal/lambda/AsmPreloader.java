package io.evenkeel.internal.lambda;

import io.evenkeel.internal.preload.Preloader;
import java.io.IOException;
import java.io.InputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;

/**
 * Loads ASM on a second thread while a session starts. Its class files are so old that the JVM verifies them even in a
 * class data archive, which would otherwise delay the first job. The thread initializes no class of the engine, and so
 * cannot deadlock with the caller.
 */
public final class AsmPreloader {

    private AsmPreloader() {}

    /** Starts loading. The caller must call {@link Preloader#await}. */
    public static Preloader start() {
        return Preloader.start(AsmPreloader::load);
    }

    /** Reads, analyses and writes one small class. */
    private static void load() throws IOException, AnalyzerException {
        try (InputStream bytes = AsmPreloader.class.getResourceAsStream("AsmPreloader.class")) {
            ClassNode node = new ClassNode();
            new ClassReader(bytes).accept(node, 0);
            new Analyzer<>(new BasicInterpreter()).analyze(node.name, node.methods.get(0));
            node.accept(new ClassWriter(ClassWriter.COMPUTE_MAXS));
        }
    }
}
