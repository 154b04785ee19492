"use strict";
// Draws the charts of a page, and refreshes the page while the application runs.
(() => {
  const EVERY = 2000;
  const numbers = text => text ? text.split(" ").map(Number) : [];
  const colour = name => getComputedStyle(document.documentElement).getPropertyValue(name).trim();
  const short = value => Math.abs(value) < 1000 ? String(+value.toPrecision(4))
    : new Intl.NumberFormat("en", { notation: "compact", maximumFractionDigits: 1 }).format(value);

  // Ticks are 1, 2 or 5 times a power of ten. Counts have no fractional ticks.
  const steps = from => Array.from({ length: 16 - from }, (unused, i) => [1, 2, 5].map(n => Number(`${n}e${from + i}`))).flat();
  const STEPS = steps(-3);
  const WHOLE_STEPS = steps(0);
  const stepsFor = name => name.endsWith("(s)") ? STEPS : WHOLE_STEPS;
  const value = (chart, number) => number == null ? "–" : short(number);
  const ticks = (chart, marks) => marks.map(short);

  function draw() {
    for (const place of document.querySelectorAll(".chart")) {
      const names = place.dataset.names.split("|");
      const bars = place.dataset.bars === "true";
      const inks = [colour("--count"), colour("--slow")];
      const axis = {
        stroke: colour("--soft"), grid: { stroke: colour("--line"), width: 1 }, ticks: { show: false }, values: ticks,
        labelFont: "12px system-ui, sans-serif", labelSize: 16
      };
      const series = names.map((label, i) => ({
        label, value, scale: "y" + i, stroke: inks[i], width: 2, points: { show: false },
        ...(bars && (i === 0
          ? { paths: uPlot.paths.bars({ size: [0.7, 60] }), fill: inks[i], width: 0 }
          : { paths: () => null, points: { show: true, size: 7, fill: inks[i] } }))
      }));
      const axes = names.map((label, i) => ({
        ...axis, label, scale: "y" + i, side: i === 0 ? 3 : 1, size: 52, stroke: inks[i], incrs: stepsFor(label),
        grid: { ...axis.grid, show: i === 0 }
      }));
      const fromZero = { range: (chart, min, max) => [0, max > 0 ? max * 1.1 : 1] };
      place.replaceChildren();
      new uPlot({
        width: place.clientWidth, height: 210, cursor: { drag: { x: true, y: false } },
        scales: { x: { time: false, ...(bars && { range: (chart, min, max) => [min - 0.5, max + 0.5] }) }, y0: fromZero, y1: fromZero },
        series: [{ label: place.dataset.across, value }, ...series],
        axes: [{ ...axis, size: 28, label: place.dataset.across, incrs: stepsFor(place.dataset.across), grid: { show: false } }, ...axes]
      }, [numbers(place.dataset.x), ...names.map((name, i) => numbers(place.dataset["y" + i]))], place);
    }
  }

  /** Returns the expandable sections, by a key that survives new sections appearing above them. */
  function sections() {
    const found = new Map();
    for (const section of document.querySelectorAll("main details")) {
      let key = (section.closest(".failure")?.querySelector("h2").textContent ?? "") + section.querySelector("summary").textContent;
      while (found.has(key)) key += "+";
      found.set(key, section);
    }
    return found;
  }

  /** Replaces the content, and preserves what the user has expanded or scrolled. */
  function show(page) {
    const before = sections();
    const scrollable = () => [...document.querySelectorAll("main .scroll, main .trace")];
    const scrolled = scrollable().map(each => [each.scrollLeft, each.scrollTop]);
    document.title = page.title;
    for (const part of ["header", "main"]) {
      document.querySelector(part).replaceWith(page.querySelector(part));
    }
    sections().forEach((section, key) => { section.open = before.get(key)?.open ?? section.open; });
    scrollable().forEach((each, i) => each.scrollTo(...(scrolled[i] ?? [0, 0])));
    draw();
  }

  async function refresh() {
    let running = true;
    if (!document.hidden && !getSelection().toString()) {
      try {
        const answer = await fetch(location.origin + location.pathname + location.search);
        const page = new DOMParser().parseFromString(await answer.text(), "text/html");
        if (answer.ok) {
          show(page);
          running = page.body.hasAttribute("data-running");
        }
      } catch {
        document.querySelector("#state").textContent = "The application has ended. This page shows its last known state.";
        return;
      }
    }
    if (running) setTimeout(refresh, EVERY);
  }

  draw();
  let width = innerWidth;
  addEventListener("resize", () => { if (innerWidth !== width) { width = innerWidth; draw(); } });
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", draw);
  if (document.body.hasAttribute("data-running")) setTimeout(refresh, EVERY);
})();
