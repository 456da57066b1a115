// The playground's picture of this run: the last frame before the chosen instant.

import { useMemo } from "preact/hooks";
import { parsed } from "../data/run";
import type { Page } from "../page";
import { Film, type Frame } from "../scene/film";
import { SceneView } from "../scene/scene_view";
import { filled_with, scene_words } from "../scene/words";

function film_of(lines: string): Film {
  const film = new Film();
  for (const line of lines.split("\n")) if (line) film.add(parsed(line) as Frame);
  return film;
}

export function ScenePanel({ page }: { page: Page }) {
  const film = useMemo(() => film_of(page.run.header.film ?? ""), [page]);
  // The report's times are rounded down to microseconds.
  const now_ns = page.instant.value * 1000 + 999;
  const picture = film.at(now_ns);
  const language = page.language.value;
  return (
    <>
      {picture.nodes.size > 0 && <p class="soft">{filled_with(scene_words(language).as_of, (picture.at_ns / 1e9).toFixed(3))}</p>}
      <SceneView {...{ picture, now_ns, language }} />
    </>
  );
}
