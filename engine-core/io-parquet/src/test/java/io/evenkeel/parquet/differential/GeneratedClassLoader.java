package io.evenkeel.parquet.differential;

import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Loads generated classes, which have no package, without first searching the whole class path for each. Thread-safe. */
final class GeneratedClassLoader extends URLClassLoader {

    GeneratedClassLoader(Path classes) throws MalformedURLException {
        super(new URL[] {classes.toUri().toURL()}, GeneratedClassLoader.class.getClassLoader());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.contains(".")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded != null ? loaded : findClass(name);
    }

    @Override
    public @Nullable URL getResource(String name) {
        return name.endsWith(".class") && !name.contains("/") ? findResource(name) : super.getResource(name);
    }
}
