// Tables, topics, queues and clients as short lists. A selected row is marked in every card of its lane.

import { useState } from "preact/hooks";
import { NodeLabel, type View, in_language, is_fresh } from "./parts";
import { type Card, type Item, type Subject, type Text, by_name, grouped } from "./picture";
import { filled_with } from "./words";

interface Selection {
  key: string;
  select(key: string): void;
}

const signs = { plain: "", good: "✓ ", waiting: "", warning: "! ", wrong: "✗ " };

function Line({ view, item, selection }: { view: View; item: Item; selection?: Selection }) {
  const text = (each: Text) => in_language(view.language, each);
  const shared = { class: `item ${item.tone}${is_fresh(view, item.at) ? " fresh" : ""}`, "data-key": item.key };
  const content = (
    <>
      {item.prefix && <small>{text(item.prefix)}</small>}
      <span>{text(item.text)}</span>
      {item.flag && <em>{signs[item.tone] + text(item.flag)}</em>}
    </>
  );
  if (!selection || !item.key) return <div {...shared}>{content}</div>;
  const is_selected = item.key === selection.key;
  return (
    <button type="button" {...shared} aria-pressed={is_selected} onClick={() => selection.select(is_selected ? "" : item.key)}>
      {content}
    </button>
  );
}

function CardView({ view, card, selection }: { view: View; card: Card; selection?: Selection }) {
  const text = (each: Text) => in_language(view.language, each);
  const { feeder } = card;
  return (
    <div class={`place ${card.kind}`}>
      {feeder.name && (
        <p class={`feeder ${feeder.tone}`} data-connector={feeder.name}>
          → <b>{feeder.name}</b> {text(feeder.does)} <em>{text(feeder.state)}</em>
          {feeder.error && <small>{text(feeder.error)}</small>}
        </p>
      )}
      <section class="card" data-name={card.name || card.node}>
        <p class="card-title">
          {card.node && <NodeLabel view={view} node={card.node} />} {text(card.title)} <b>{card.name}</b>
        </p>
        {card.note && <p class="card-note">{text(card.note)}</p>}
        {card.error && <p class="bad card-error">✗ {text(card.error)}</p>}
        <div class="items">
          {card.items.map((item, index) => (
            <Line key={`${text(item.prefix)} ${item.key || text(item.text)} ${item.key && index}`} view={view} item={item} selection={selection} />
          ))}
        </div>
        {card.more > 0 && <p class="card-note">{filled_with(view.words.earlier, card.more)}</p>}
      </section>
    </div>
  );
}

/** Draws the cards of these subjects, in that order. */
export function Cards({ view, subjects }: { view: View; subjects: Subject[] }) {
  const [key, select] = useState("");
  const cards = [...view.picture.cards].sort(([one], [other]) => by_name(one, other));
  return (
    <>
      {subjects.flatMap((subject) => {
        const rows = grouped(cards.filter(([, card]) => card.subject === subject), ([, card]) => card.row);
        return [...rows].sort(([one], [other]) => by_name(one, other)).map(([row, own]) => (
          <div class={`cards ${subject}`} key={`${subject} ${row}`}>
            {own.map(([name, card]) => (
              <CardView key={name} view={view} card={card} selection={subject === "pipeline" ? { key, select } : undefined} />
            ))}
          </div>
        ));
      })}
    </>
  );
}
