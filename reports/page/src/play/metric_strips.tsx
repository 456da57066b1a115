// A few metrics along the time bar, with their values at the shown instant.

import { type Version, count_until } from "../scene/film";
import { second } from "../scene/picture";
import type { Clock } from "./clock";
import { words } from "./words";

const slices = 120;
const strips = [
  { metric: "logquake_producer_records_acknowledged_total", label: "acknowledged_rate", is_rate: true },
  { metric: "logquake_producer_records_waiting", label: "waiting_sends" },
  { metric: "kafka_producer_record_error_total", label: "failed_sends" },
  { metric: "kafka_server_under_replicated_partitions", label: "under_replicated" },
  { metric: "kafka_consumer_records_lag", label: "consumer_lag" },
] as const;

const value_at = (series: Version<number>[], at_ns: number): number => series[count_until(series, at_ns) - 1]?.value ?? 0;

/** A metric that has always been zero takes no room. */
export function MetricStrips({ clock }: { clock: Clock }) {
  const [began, head, cursor] = [clock.began.value, clock.head.value, clock.cursor.value];
  // The totals are sampled about once a second, so a shorter window would flicker.
  const window = Math.max(3 * second, (head - began) / 50);
  return (
    <>
      {strips.map((strip) => {
        const series = clock.film.series(strip.metric);
        if (!series.some(({ value }) => value)) return null;
        const at = (ns: number) => ("is_rate" in strip ? (value_at(series, ns) - value_at(series, Math.max(began, ns - window))) / (window / second) : value_at(series, ns));
        const values = Array.from({ length: slices }, (_, slice) => at(began + ((head - began) * (slice + 1)) / slices));
        const highest = Math.max(1, ...values);
        const outline = values.map((value, slice) => `V${(1 - value / highest).toFixed(2)}H${slice + 1}`).join("");
        return (
          <div class="metric" key={strip.metric} data-metric={strip.label}>
            <span>{words()[strip.label]}</span>
            <svg viewBox={`0 0 ${slices} 1`} preserveAspectRatio="none" aria-hidden="true">
              <path d={`M0 1${outline}V1Z`} />
            </svg>
            <b>{Math.round(at(cursor)).toLocaleString("en")}</b>
          </div>
        );
      })}
    </>
  );
}
