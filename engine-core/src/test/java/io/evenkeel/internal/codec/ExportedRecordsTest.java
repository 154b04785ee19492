package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codegen.RecordFactory;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A module may export the package of a record without opening it. */
final class ExportedRecordsTest {
    @Test
    void readersCreateThem(@TempDir Path directory) throws Throwable {
        Path module = Files.writeString(directory.resolve("module-info.java"), "module model { exports model; }");
        Path record = Files.writeString(
                directory.resolve("Sale.java"), "package model; public record Sale(int id, String name) {}");
        Path classes = directory.resolve("classes");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-d",
                                classes.toString(),
                                module.toString(),
                                record.toString()))
                .isZero();
        var modules = ModuleLayer.boot()
                .configuration()
                .resolve(ModuleFinder.of(classes), ModuleFinder.of(), Set.of("model"));
        Class<?> type = ModuleLayer.boot()
                .defineModulesWithOneLoader(modules, getClass().getClassLoader())
                .findLoader("model")
                .loadClass("model.Sale");

        assertThat(RecordFactory.of(type).make(new long[] {7, 0}, new double[2], new Object[] {"", "pen"}))
                .hasToString("Sale[id=7, name=pen]");
    }
}
