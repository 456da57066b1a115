// The place in the run stands in the page's address, so that it can be sent to somebody:
// #t=64186.25&find=orders-0&lang=ko, times in milliseconds.

import { effect } from "@preact/signals";
import { type Page, first_language } from "./page";

export function read_address(page: Page, address: string): void {
  const values = new URLSearchParams(address.replace(/^#/, ""));
  const { run } = page;
  const station = Number(values.get("station") ?? 0);
  if (station >= 1 && station <= (run.header.lesson?.stations.length ?? 0)) page.station.value = station - 1;
  if (values.get("lang") === "ko" || values.get("lang") === "en")
    page.language.value = values.get("lang") as "en" | "ko";
  const theme = values.get("theme");
  if (theme === "dark" || theme === "light") document.documentElement.dataset.theme = theme;
  page.find.value = values.get("find") ?? page.find.value;
  page.tab.value = values.get("tab") ?? page.tab.value;
  page.figure.value = values.get("figure") ?? page.figure.value;
  const ways = values
    .getAll("way")
    .map((name) => page.ways.named(name))
    .filter((way) => way >= 0);
  if (ways.length) page.follow(...ways);
  const view = values.get("view")?.split("-").map(Number);
  if (values.has("steps")) page.stepwise.value = values.get("steps") !== "0";
  if (view?.length === 2 && view.every(Number.isFinite) && view[0] < view[1])
    page.look_at(view[0] * 1000, view[1] * 1000);
  const id = Number(values.get("event") ?? Number.NaN);
  const place = Number.isFinite(id) ? run.events.findIndex((event) => run.id(event) === id) : -1;
  const at = Number(values.get("t") ?? Number.NaN);
  if (place >= 0) page.select(run.events[place]);
  else if (Number.isFinite(at)) page.select(null, Math.min(run.end, Math.max(0, at * 1000)));
}

function written(page: Page): string {
  const values = new URLSearchParams();
  const event = page.selected.value;
  const [from, to] = page.window.value;
  if (event !== null) values.set("event", String(page.run.id(event)));
  else if (page.instant.value < page.run.end) values.set("t", String(page.instant.value / 1000));
  for (const way of page.followed.value) values.append("way", page.ways.name(way));
  if (page.stepwise.value !== page.followed.value.length > 0) values.set("steps", page.stepwise.value ? "1" : "0");
  if (to - from < 0.999)
    values.set("view", [from, to].map((place) => Math.round(page.scale.value.at(place)) / 1000).join("-"));
  if (page.find.value) values.set("find", page.find.value);
  if (page.tab.value !== (page.tabs[0] ?? "")) values.set("tab", page.tab.value);
  if (page.figure.value) values.set("figure", page.figure.value);
  if (page.station.value >= 0) values.set("station", String(page.station.value + 1));
  if (page.language.value !== first_language(page.run)) values.set("lang", page.language.value);
  if (document.documentElement.dataset.theme) values.set("theme", document.documentElement.dataset.theme);
  return values.toString();
}

export function keep_address(page: Page): void {
  let waiting = 0;
  let first = true;
  let own = "";
  effect(() => {
    void page.painted.value;
    const address = written(page);
    // What the reader came with stays until something changes.
    if (first) {
      first = false;
      return;
    }
    clearTimeout(waiting);
    // Browsers refuse many changes a second.
    waiting = setTimeout(() => {
      own = `#${address}`;
      history.replaceState(null, "", own);
    }, 250) as unknown as number;
  });
  addEventListener("hashchange", () => {
    if (location.hash.includes("=") && location.hash !== own) read_address(page, location.hash);
  });
}
