import { effect } from "@preact/signals";
import { useEffect, useMemo, useRef } from "preact/hooks";
import type { Page } from "../page";
import { frame_of, palette, sharp_context } from "../picture/frame";
import { LatencyChart, colour_of, latencies } from "../picture/latency";
import { words_in } from "../words";

export function Latency({ page }: { page: Page }) {
  const box = useRef<HTMLCanvasElement>(null);
  const chart = useRef<LatencyChart | null>(null);
  const words = words_in(page.language.value);
  const series = useMemo(() => latencies(page), [page, page.is_shown.value]);
  useEffect(() => {
    const canvas = box.current!;
    let waiting = 0;
    const soon = () => {
      waiting ||= requestAnimationFrame(() => {
        waiting = 0;
        const frame = frame_of(page, canvas, false);
        if (frame.width < 50) return;
        chart.current = new LatencyChart(page, frame, series);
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
  }, [page, series]);
  const colours = palette();
  return (
    <div class="latency">
      <canvas
        ref={box}
        role="img"
        aria-label={words.latency_about}
        onClick={(event) => {
          const found = chart.current?.event_at(event.offsetX, event.offsetY) ?? null;
          if (found !== null) page.select(found);
        }}
      />
      <p class="legend">
        {series.names.map((name, index) => (
          <span>
            <i style={{ background: colour_of(index, colours) }} /> {name}
          </span>
        ))}
        <span>{words.latency_about}</span>
      </p>
    </div>
  );
}
