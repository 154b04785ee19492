package io.evenkeel.internal.skew;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.imageio.ImageIO;

/**
 * A browser without a window, which draws pages into a directory for people to look at. {@code -Devenkeel.test.chromium=PATH} says
 * where it is. Immutable.
 */
public record Chromium(Path directory) {

    private static final Path CHROMIUM = Path.of(System.getProperty("evenkeel.test.chromium", "/usr/bin/chromium"));
    /** A window can't be as narrow as a phone, a frame in it can. */
    private static final int NARROWEST = 600;

    private static final int HEIGHT = 5_200;

    private static final String FRAME = """
        <!DOCTYPE html><html><head><meta name="color-scheme" content="light dark"><style>
        body { margin: 0 } iframe { border: 0; display: block }</style></head>
        <body><iframe width="%d" height="%d" srcdoc="%s"></iframe><pre id="found"></pre><script>
        onload = () => {
          const page = document.querySelector("iframe").contentDocument;
          const found = [];
          const over = page.documentElement.scrollWidth - page.documentElement.clientWidth;
          if (over > 0) found.push("wider than the page by " + over);
          for (const chart of page.querySelectorAll("svg")) {
            const labels = [...chart.querySelectorAll("text")].map(text => [text.textContent, text.getBoundingClientRect()]);
            labels.forEach(([one, a], i) => labels.slice(i + 1).forEach(([other, b]) => {
              if (a.width > 0 && b.width > 0 && a.left < b.right - 1 && b.left < a.right - 1
                  && a.top < b.bottom - 3 && b.top < a.bottom - 3) found.push(one + " lies on " + other);
            }));
          }
          document.querySelector("#found").textContent = "[" + found.join("|") + "]";
        };
        </script></body></html>
        """;

    /** One that draws into {@code target/screenshots}. */
    public static Chromium inTarget() throws IOException {
        return new Chromium(
                Files.createDirectories(Path.of("target", "screenshots").toAbsolutePath()));
    }

    /** A page with another one in it, as narrow as a phone if it is to be. */
    private Path framed(String page, int width) throws IOException {
        String text = page.replace("&", "&amp;").replace("\"", "&quot;");
        return Files.writeString(directory.resolve("frame-" + width + ".html"), FRAME.formatted(width, HEIGHT, text));
    }

    /** What is wider than the page, and which labels of charts lie on others; {@code []} if all is well. */
    public String troubles(String page, int width) throws IOException, InterruptedException {
        String dom = browse(framed(page, width).toUri().toString(), width, 1, "--dump-dom");
        return dom.substring(dom.indexOf("<pre id=\"found\">") + 16, dom.lastIndexOf("</pre>"));
    }

    /** Opens an address; gives what the browser writes. */
    public String browse(String address, int width, int scheme, String... what)
            throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        List<String> command = new ArrayList<>(List.of(
                CHROMIUM.toString(),
                "--headless=new",
                "--no-sandbox",
                "--disable-gpu",
                "--hide-scrollbars",
                "--user-data-dir=" + directory.resolve("profile"),
                "--blink-settings=preferredColorScheme=" + scheme,
                "--window-size=" + Math.max(NARROWEST, width) + "," + HEIGHT));
        command.addAll(List.of(what));
        command.add(address);
        Process browser = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .redirectOutput(output.toFile())
                .start();
        assertThat(browser.waitFor(120, TimeUnit.SECONDS)).isTrue();
        return Files.readString(output, StandardCharsets.UTF_8);
    }

    /**
     * Draws a page.
     *
     * @param name of the file, in front of the width
     * @param scheme 1 for light, 0 for dark
     */
    public BufferedImage shot(String page, int width, String name, int scheme)
            throws IOException, InterruptedException {
        Path image = directory.resolve(name + "-" + width + ".png");
        Files.deleteIfExists(image);
        String unused = browse(framed(page, width).toUri().toString(), width, scheme, "--screenshot=" + image);
        BufferedImage whole = ImageIO.read(image.toFile());
        BufferedImage cut = whole.getSubimage(0, 0, Math.min(width, whole.getWidth()), whole.getHeight());
        assertThat(ImageIO.write(cut, "png", image.toFile())).isTrue();
        return cut;
    }
}
