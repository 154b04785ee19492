package io.evenkeel.internal.format.file;

import java.util.UUID;
import java.util.regex.Pattern;

/** Names of part files that carry the mark of their job, so that they differ from all existing files. Stateless. */
final class PartNames {

    private static final Pattern OWN = Pattern.compile("part-\\d+(?:-[0-9a-f]+)?(?:\\..*)?");

    private PartNames() {}

    /** Returns a mark that stays unique however many jobs add files to one directory. */
    static String uniqueMark() {
        return UUID.randomUUID().toString().replace("-", "");
    }

    /** {@code dt=1/part-00007.csv} becomes {@code dt=1/part-00007-MARK.csv}; an empty mark changes nothing. */
    static String marked(String name, String mark) {
        int digits = name.lastIndexOf('/') + 1 + "part-".length();
        while (digits < name.length() && Character.isDigit(name.charAt(digits))) {
            digits++;
        }
        return mark.isEmpty() ? name : name.substring(0, digits) + "-" + mark + name.substring(digits);
    }

    /** Returns whether a name is that of a part file of this engine or of Spark. */
    static boolean isPart(String fileName) {
        return fileName.startsWith("part-");
    }

    /** Returns whether a file name follows this engine's pattern. Spark's names have a UUID with dashes. */
    static boolean isOwn(String fileName) {
        return OWN.matcher(fileName).matches();
    }
}
