// A partition: each replica's log as cells, under what the producer was told.

import { useState } from "preact/hooks";
import { Cards } from "./cards_view";
import { gap, shown_offsets } from "./columns";
import { Cell, NodeLabel, type View, cell_width, is_fresh, ranges, short } from "./parts";
import { type Partition, type Replica, by_name, second, span_at } from "./picture";
import { filled_with } from "./words";

const label_width = 130;
const truncation_shown = 15 * second;
const transaction_remarks = { commit_marker: "C", abort_marker: "A", aborted: "✗", open: "…" } as Record<string, string>;

interface Window {
  view: View;
  partition: Partition;
  /** By column. */
  offsets: number[];
}

const ghosts_of = (view: View, replica: Replica) => (view.now_ns - replica.truncated_at < truncation_shown ? replica.truncated : []);

/** Returns the last offset before the logs differ, or before the latest harm. */
function anchor_of(view: View, partition: Partition): number {
  const harm = partition.fates.findLast(({ mark }) => mark === "lost" || mark === "duplicate");
  const ends = Object.values(partition.replicas).map((replica) => ghosts_of(view, replica)[0]?.first ?? replica.end - 1);
  return Math.max(0, (harm?.first ?? Math.min(...ends)) - 1);
}

function Acknowledgements({ view, partition, offsets }: Window) {
  const lost = partition.fates.filter(({ mark }) => mark === "lost");
  const cell_at = (offset: number, place: number) => {
    const mark = (span_at(lost, offset) ?? span_at(partition.fates, offset))?.mark;
    const shared = { key: `${offset} ${mark}`, place, offset };
    if (mark === "lost") return <Cell {...shared} look="lost" remark={view.words.lost}>✗</Cell>;
    return mark && <Cell {...shared} look={mark === "duplicate" ? "lost copy" : "ack"}>{mark === "duplicate" ? "×2" : "✓"}</Cell>;
  };
  return (
    <div class="log-row">
      <span class="row-title">{view.words.acknowledged}</span>
      <div class="strip" aria-hidden="true">{offsets.map(cell_at)}</div>
    </div>
  );
}

function role_of({ words }: View, partition: Partition, node: string): string {
  const { leads_in, is_loaded } = partition.replicas[node];
  if (!is_loaded) return words.not_loaded;
  if (node === partition.leader) return words.leader;
  if (leads_in >= 0) return filled_with(words.deposed, leads_in);
  return partition.isr.includes(node) ? words.in_sync : partition.elr.includes(node) ? words.eligible : words.out_of_sync;
}

function Log({ view, partition, offsets, node }: Window & { node: string }) {
  const { words } = view;
  const replica = partition.replicas[node];
  const ghosts = ghosts_of(view, replica);
  const cell_at = (offset: number, place: number) => {
    if (offset === gap) return replica.end > offsets[place - 1] + 1 && <Cell key="gap" place={place} look="gap">…</Cell>;
    if (offset < replica.start || offset >= replica.end) return null;
    const epoch = span_at(replica.log, offset)?.epoch;
    const mark_in = (spans: Partition["fates"]) => span_at(spans.filter((span) => span.epoch === epoch), offset)?.mark ?? "";
    const look = mark_in(partition.fates) === "lost" ? "doomed" : offset < partition.high_watermark ? "" : "open";
    const fresh = offset === replica.end - 1 && is_fresh(view, replica.appended_at) ? "fresh" : "";
    const part = mark_in(partition.transactions);
    return (
      <Cell key={`${offset} ${epoch}`} {...{ place, offset, epoch }} look={`${look} ${fresh} ${part && `in-${part}`}`} remark={transaction_remarks[part]}>
        {short(offset)}
      </Cell>
    );
  };
  return (
    <div class={`log-row${partition.isr.includes(node) ? " in-isr" : ""}`} data-replica={node}>
      <NodeLabel view={view} node={node} role={role_of(view, partition, node)} is_leader={replica.is_loaded && (node === partition.leader || replica.leads_in >= 0)} />
      <div class={replica.is_loaded ? "strip" : "strip unloaded"} role="img" aria-label={filled_with(words.log_of, node, replica.end)}>{offsets.map(cell_at)}</div>
      {ghosts.length > 0 && (
        <>
          <span class="ghost-title">✂ {filled_with(words.truncated, ranges(ghosts))}</span>
          <div class="strip ghosts" aria-hidden="true">
            {offsets.map((offset, place) => span_at(ghosts, offset) && <Cell key={offset} place={place} look="ghost">{short(offset)}</Cell>)}
          </div>
        </>
      )}
    </div>
  );
}

function Harm({ view: { words }, partition }: { view: View; partition: Partition }) {
  const offsets = (wanted: string) => ranges(partition.fates.filter(({ mark }) => mark === wanted));
  const details = [offsets("lost") && filled_with(words.offsets, offsets("lost")), partition.never_stored > 0 && filled_with(words.never_stored, partition.never_stored)];
  return (
    <>
      {partition.lost > 0 && (
        <p class="bad lost-records" data-count={partition.lost}>✗ {filled_with(words.lost_records, partition.lost, details.filter(Boolean).join("; "))}</p>
      )}
      {partition.duplicated > 0 && (
        <p class="bad stored-twice" data-count={partition.duplicated}>
          ×2 {filled_with(words.stored_twice, partition.duplicated, filled_with(words.offsets, offsets("duplicate")))}
        </p>
      )}
      {!partition.leader && <p class="warn leaderless">{words.why_no_leader}</p>}
    </>
  );
}

export function ReplicationView({ view }: { view: View }) {
  const { words } = view;
  const [chosen, choose] = useState("");
  const all = view.picture.partitions;
  const end_of = ({ high_watermark, replicas }: Partition) => Math.max(high_watermark, ...Object.values(replicas).map(({ end }) => end));
  const is_harmed = (name: string) => all.get(name)!.lost + all.get(name)!.duplicated > 0;
  const names = [...all.keys()].sort(by_name);
  const name = all.has(chosen) ? chosen : (names.find(is_harmed) ?? names.find((each) => end_of(all.get(each)!) > 0) ?? names[0]);
  const partition = all.get(name)!;
  const count = Math.max(5, Math.floor((view.width - label_width) / cell_width));
  const offsets = shown_offsets(end_of(partition), count, anchor_of(view, partition));
  const window = { view, partition, offsets };
  const mark = offsets.findIndex((offset, place) => (offset === gap ? offsets[place + 1] - 1 : offset) >= partition.high_watermark);
  return (
    <div class="replication" data-partition={name}>
      <Cards view={view} subjects={["replication"]} />
      <p class="facts">
        <select aria-label={words.partition} value={name} onChange={(event) => choose(event.currentTarget.value)}>
          {names.map((each) => (
            <option key={each} value={each}>{is_harmed(each) ? `${each} ✗` : each}</option>
          ))}
        </select>
        <span>{partition.leader ? filled_with(words.leader_epoch, partition.epoch) : <b class="bad">{words.no_leader}</b>}</span>
        <span>{filled_with(words.isr, partition.isr.join(", ") || "–")}</span>
        {partition.elr.length > 0 && <span>{filled_with(words.elr, partition.elr.join(", "))}</span>}
      </p>
      <div class="logs">
        <Acknowledgements {...window} />
        {Object.keys(partition.replicas).sort(by_name).map((node) => (
          <Log key={node} {...window} node={node} />
        ))}
        <div class={`watermark${mark > count / 2 ? " leftward" : ""}`} style={{ left: `${label_width + mark * cell_width}px` }}>
          <span>{filled_with(words.high_watermark, partition.high_watermark)}</span>
        </div>
      </div>
      <Harm view={view} partition={partition} />
      <p class="soft caption">{partition.transactions.length > 0 ? words.transaction_cells : words.visible}</p>
    </div>
  );
}
