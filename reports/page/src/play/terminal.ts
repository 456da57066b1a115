// The state of the console that belongs to the page: its prompt, its history and its files.

import { signal } from "@preact/signals";

/** What the page has answered by itself, without the simulator. */
export interface Note {
  at_ns: number;
  /** So many commands of the run come before it. */
  after: number;
  command: string;
  printed: string;
  has_failed: boolean;
}

export interface Terminal {
  mode: "shell" | "mysql" | "psql" | "producer";
  /** The database server's node, and the database of a psql session. Both may be empty. */
  server: string;
  database: string;
  /** The command that each line is sent with, in the mode "producer". */
  producer: string;
  /** The commands that have written each file. */
  files: [name: string, commands: string][];
  history: string[];
  notes: Note[];
  typed: string;
}

export const new_terminal: Terminal = { mode: "shell", server: "", database: "", producer: "", files: [], history: [], notes: [], typed: "" };

export const terminal = signal(new_terminal);
