package io.evenkeel.internal.scheduler.task;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.config.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * How concurrent jobs share slots. Immutable.
 *
 * @param isFair whether pools get slots in turns; else the first job gets all it can use
 * @param pools by their names
 */
public record PoolSettings(boolean isFair, Map<String, Pool> pools) {

    /** The pool of jobs that name none. */
    public static final String DEFAULT_POOL = "default";

    /** Jobs are served in submission order. */
    static final PoolSettings FIFO = new PoolSettings(false, Map.of());

    public static final Setting<Boolean> MODE = Setting.of(
                    "evenkeel.scheduler.mode",
                    "FIFO",
                    "FIFO or FAIR",
                    "How concurrent jobs share task slots. With FIFO the earliest job gets all the slots"
                            + " that it can use; with FAIR the pools take turns.",
                    PoolSettings::isFair)
            .withAliases("spark.scheduler.mode");

    public static final Setting<String> FILE = Setting.text(
                    "evenkeel.scheduler.allocation.file",
                    "",
                    "a path",
                    "File that defines the weight and minShare of each pool, in the format of Spark's"
                            + " fairscheduler.xml. A pool that it does not list has weight 1.")
            .withAliases("spark.scheduler.allocation.file");

    public static final Setting<String> POOLS = Setting.text(
            "evenkeel.scheduler.pools",
            "",
            "NAME:WEIGHT:MINSHARE, separated by commas",
            "Pool definitions, which override those in evenkeel.scheduler.allocation.file.");

    /** Copies the pools. */
    public PoolSettings {
        pools = Map.copyOf(pools);
    }

    private static boolean isFair(String text) {
        return switch (text.toUpperCase(Locale.ROOT)) {
            case "FAIR" -> true;
            case "FIFO" -> false;
            default -> throw new IllegalArgumentException("no such mode");
        };
    }

    static PoolSettings from(Configuration configuration) {
        Map<String, Pool> pools = new LinkedHashMap<>();
        String file = configuration.get(FILE).strip();
        if (!file.isEmpty()) {
            pools.putAll(read(Path.of(file.startsWith("file:") ? file.replaceFirst("file:/*", "/") : file)));
        }
        for (String text : configuration.get(POOLS).split(",")) {
            if (!text.isBlank()) {
                String[] parts = text.strip().split(":");
                if (parts.length != 3) {
                    throw invalid(POOLS.key() + ": '" + text.strip() + "' is not NAME:WEIGHT:MINSHARE", null);
                }
                pools.put(parts[0], pool(parts[0], parts[1], parts[2]));
            }
        }
        return new PoolSettings(configuration.get(MODE), pools);
    }

    private static EngineException invalid(String message, @Nullable Throwable cause) {
        return new EngineException(ErrorCode.INVALID_CONFIGURATION, message, cause);
    }

    private static Pool pool(String name, String weight, String minShare) {
        try {
            return new Pool(Integer.parseInt(weight.strip()), Integer.parseInt(minShare.strip()));
        } catch (IllegalArgumentException e) {
            throw invalid(
                    "pool " + name + ": weight " + weight + " and minimum share " + minShare
                            + " must be integers of at least 1 and 0",
                    e);
        }
    }

    private static Map<String, Pool> read(Path file) {
        Map<String, Pool> pools = new LinkedHashMap<>();
        try (var in = Files.newInputStream(file)) {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler()); // which throws, and does not print
            NodeList found = builder.parse(in).getElementsByTagName("pool");
            for (int i = 0; i < found.getLength(); i++) {
                Element pool = (Element) found.item(i);
                String name = pool.getAttribute("name");
                pools.put(name, pool(name, text(pool, "weight", "1"), text(pool, "minShare", "0")));
            }
            return pools;
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw invalid(FILE.key() + ": " + file + " can't be read: " + e, e);
        }
    }

    private static String text(Element pool, String name, String otherwise) {
        NodeList found = pool.getElementsByTagName(name);
        return found.getLength() == 0 ? otherwise : found.item(0).getTextContent();
    }

    Pool pool(String name) {
        return pools.getOrDefault(name, Pool.DEFAULT);
    }
}
