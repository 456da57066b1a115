// Figures of the run below its picture: latency, its quantiles and requests a second for any run, and those of its kit.

import { effect } from "@preact/signals";
import { useEffect, useMemo, useRef } from "preact/hooks";
import type { View } from "../data/block";
import { type Curves, of_view, quantiles, rates } from "../data/curves";
import { value_in_korean } from "../data/korean";
import { has_word, words_of } from "../data/search";
import type { Page } from "../page";
import { type Chart, amount, colour_of, hues } from "../picture/chart";
import { CurveChart, stroke_of } from "../picture/curves";
import { type Frame, frame_of, palette, sharp_context } from "../picture/frame";
import { LatencyChart, latencies } from "../picture/latency";
import { duration } from "../picture/scale";
import { words_in } from "../words";

/** Draws what `make` makes of `data`, anew whenever the reader looks elsewhere. */
function Canvas({ page, data, make, about }: { page: Page; data: object; make(frame: Frame): Chart; about: string }) {
  const box = useRef<HTMLCanvasElement>(null);
  const chart = useRef<Chart | null>(null);
  useEffect(() => {
    const canvas = box.current!;
    let waiting = 0;
    const soon = () => {
      waiting ||= requestAnimationFrame(() => {
        waiting = 0;
        const frame = frame_of(page, canvas, false);
        if (frame.width < 50) return;
        chart.current = make(frame);
        chart.current.draw(sharp_context(canvas, frame), palette());
      });
    };
    const leave = effect(() => {
      void [page.window.value, page.scale.value, page.instant.value, page.lanes.value, page.painted.value];
      soon();
    });
    const sizes = new ResizeObserver(soon);
    sizes.observe(canvas);
    return () => {
      cancelAnimationFrame(waiting);
      leave();
      sizes.disconnect();
    };
  }, [page, data]);
  return (
    <canvas ref={box} role="img" aria-label={about} onClick={(at) => chart.current?.select(at.offsetX, at.offsetY)} />
  );
}

function Latency({ page }: { page: Page }) {
  const { latency_about } = words_in(page.language.value);
  const series = useMemo(() => latencies(page), [page, page.is_shown.value]);
  const colours = useMemo(palette, [page.painted.value]);
  return (
    <>
      <Canvas page={page} data={series} make={(frame) => new LatencyChart(page, frame, series)} about={latency_about} />
      <p class="legend">
        {series.names.map((name, index) => (
          <span>
            <i style={{ background: colour_of(index, colours) }} /> {name}
          </span>
        ))}
        <span>{latency_about}</span>
      </p>
    </>
  );
}

/** The legend tells the values at the chosen instant, also to those who cannot see the curves. */
function Lines({ page, curves, about }: { page: Page; curves: Curves; about: string }) {
  const colours = useMemo(palette, [page.painted.value]);
  const stretch = Math.max(0, Math.ceil(page.instant.value / curves.step) - 1);
  const told = (value: number | null = null) => (value === null ? "-" : (curves.are_times ? duration : amount)(value));
  return (
    <>
      <Canvas page={page} data={curves} make={(frame) => new CurveChart(page, frame, curves)} about={about} />
      <p class="legend">
        {curves.all.map((curve, index) => {
          const { colour, dash } = stroke_of(curve, index, colours);
          return (
            <span>
              <svg width="24" height="8" aria-hidden="true">
                <path d="M0 4h24" stroke={colour} stroke-width="2" stroke-dasharray={dash.join(" ")} />
              </svg>{" "}
              {curve.name}: <b>{told(curve.values[stretch])}</b>
            </span>
          );
        })}
        <span>
          {about} · {words_in(page.language.value).stretch} {duration(curves.step)}
        </span>
      </p>
    </>
  );
}

function Requests({ page, figure }: { page: Page; figure: "quantiles" | "rate" }) {
  const words = words_in(page.language.value);
  const curves = useMemo(() => {
    const { names, points } = latencies(page);
    return figure === "rate"
      ? rates(page.run, points, names, words.other_requests, words.unanswered)
      : quantiles(page.run, points);
  }, [page, figure, words, page.is_shown.value]);
  return <Lines page={page} curves={curves} about={words[`${figure}_about`]} />;
}

function OfView({ page, view }: { page: Page; view: View }) {
  const whole = useMemo(() => of_view(page.run, view), [page, view]);
  const curves = useMemo(() => {
    const search = words_of(page.find.value);
    const found = whole.all.filter(({ name }) => search.some((word) => has_word(name, word)));
    return { ...whole, all: (found.length ? found : whole.all).slice(0, hues.length) };
  }, [whole, page.find.value]);
  const part = curves.all.length < whole.all.length ? ` (${curves.all.length}/${whole.all.length})` : "";
  return <Lines page={page} curves={curves} about={in_language(page, view.figure!.about) + part} />;
}

const in_language = (page: Page, english: string): string =>
  page.language.value === "ko" ? value_in_korean(english) : english;

export function Figures({ page }: { page: Page }) {
  const words = words_in(page.language.value);
  const of_requests = [
    { key: "latency", name: words.latency, shown: <Latency page={page} /> },
    { key: "quantiles", name: words.quantiles, shown: <Requests page={page} figure="quantiles" /> },
    { key: "rate", name: words.rate, shown: <Requests page={page} figure="rate" /> },
  ];
  const figures = [
    ...(page.has_answers ? of_requests : []),
    ...page.drawn_views.map((view) => ({
      key: view.name,
      name: in_language(page, view.figure!.name),
      shown: <OfView page={page} view={view} />,
    })),
  ];
  const chosen = figures.find(({ key }) => key === page.figure.value) ?? figures[0];
  return (
    <div class="charts">
      <p class="choice">
        {figures.map(({ key, name }) => (
          <button type="button" aria-pressed={key === chosen.key} onClick={() => (page.figure.value = key)}>
            {name}
          </button>
        ))}
      </p>
      {chosen.shown}
    </div>
  );
}
