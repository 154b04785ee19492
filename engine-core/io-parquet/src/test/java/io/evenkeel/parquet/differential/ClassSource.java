package io.evenkeel.parquet.differential;

import java.util.SplittableRandom;

/** The members of one generated class, and the random choices that produce them. Confined to one thread. */
final class ClassSource {
    private final SplittableRandom random;
    private final StringBuilder members = new StringBuilder();
    private final boolean mostlyPlain;
    private int names;

    ClassSource(long seed) {
        this.random = new SplittableRandom(seed);
        this.mostlyPlain = random.nextBoolean();
    }

    /**
     * Whether the next construct is a plain lambda or arithmetic on components. One opaque function turns off most rules around it,
     * so half of the classes have few other constructs.
     */
    boolean plain() {
        return mostlyPlain && !oneIn(7);
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int bound) {
        return below(bound) == 0;
    }

    @SafeVarargs
    final <T> T pick(T... choices) {
        return choices[below(choices.length)];
    }

    String name(String prefix) {
        return prefix + names++;
    }

    /** Declares a member, in which {@code #} stands for its name, and returns that name. */
    String declare(String source) {
        String name = name("m");
        members.append(source.replace("#", name)).append('\n');
        return name;
    }

    String members() {
        return members.toString();
    }
}
