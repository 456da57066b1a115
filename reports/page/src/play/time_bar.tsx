// Play, pause, step, speed, and the slider that drags time back.

import { filled_with } from "../scene/words";
import type { Clock } from "./clock";
import { MetricStrips } from "./metric_strips";
import { seconds_of, words } from "./words";

const speeds = [0.1, 0.25, 1, 4, 20];

/** A served platform has a pace of its own, so it gets only the slider. */
export function TimeBar({ clock, is_served }: { clock: Clock; is_served?: boolean }) {
  const text = words();
  const [began, head] = [clock.began.value, clock.head.value];
  const time = filled_with(text.seconds, seconds_of(clock.cursor.value));
  const faults = clock.faults.slice(-100);
  const drag = (milliseconds: number) => {
    clock.pause();
    // The slider's last step may be shorter than its others.
    clock.seek(head - began - milliseconds * 1e6 < 1e8 ? head : began + milliseconds * 1e6);
  };
  return (
    <div class="time-bar">
      {is_served ? (
        <button type="button" disabled={clock.is_at_head} onClick={() => clock.seek(head)}>{text.live}</button>
      ) : (
        <div class="controls">
          <button type="button" id="play" class="primary" onClick={() => (clock.playing.value ? clock.pause() : void clock.play())}>
            {clock.playing.value ? `❚❚ ${text.pause}` : `▶ ${text.play}`}
          </button>
          <button type="button" id="next-event" onClick={() => void clock.step()}>{text.next_event}</button>
          <select id="speed" aria-label={text.speed} value={clock.speed.value} onChange={(event) => (clock.speed.value = Number(event.currentTarget.value))}>
            {speeds.map((speed) => (
              <option key={speed} value={speed}>{speed}×</option>
            ))}
          </select>
        </div>
      )}
      <div class="slider">
        <div class="fault-marks" aria-hidden="true">
          {faults.map((fact) => (
            <span style={{ left: `${(100 * (fact.at_ns - began)) / Math.max(1, head - began)}%` }}>▼</span>
          ))}
        </div>
        <input id="time" type="range" aria-label={text.time} aria-valuetext={time} min={0} max={Math.ceil((head - began) / 1e8) * 100} step={100}
          value={Math.ceil((clock.cursor.value - began) / 1e8) * 100} onInput={(event) => drag(Number(event.currentTarget.value))} />
      </div>
      <span id="now" class="now">{time}</span>
      <MetricStrips clock={clock} />
    </div>
  );
}
