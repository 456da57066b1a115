// Writes the contexts of ../locales/ko.po that the page needs as JSON, for esbuild to bundle as "korean".
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { po } from "gettext-parser";

const { translations } = po.parse(readFileSync("../locales/ko.po"));
const texts_of = (entries) => Object.fromEntries(Object.values(entries).map(({ msgid, msgstr }) => [msgid, msgstr[0]]));
const contexts = Object.entries(translations).filter(([context]) => context !== "");

mkdirSync("node_modules/korean", { recursive: true });
writeFileSync("node_modules/korean/index.json", JSON.stringify(Object.fromEntries(contexts.map(([name, entries]) => [name, texts_of(entries)]))));
