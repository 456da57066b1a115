// Prints the line of each call from the project's code into a library. See ../agents.h.
// A library that starts any I/O makes a promise, a tick or a request, and async_hooks sees those.
'use strict';
const { createHook } = require('async_hooks');
const { writeSync } = require('fs');
const { findSourceMap } = require('module');
const { fileURLToPath } = require('url');

let lastLine = '';

const pathOf = (name) => (name.startsWith('file:') ? fileURLToPath(name) : name);
const fileOf = (frame) => pathOf(frame.getFileName() || '');
const isOwn = (frame) => fileOf(frame).startsWith('/') && !fileOf(frame).includes('/node_modules/');
const isOfHook = (frame) => ['', __filename].includes(fileOf(frame)) || fileOf(frame).includes('_hooks');

// With the functions that await the current one.
function stack() {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Object.assign(Error, { prepareStackTrace: (error, frames) => frames, stackTraceLimit: 60 });
  const frames = new Error().stack;
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return frames.filter((frame) => !isOfHook(frame));
}

function kindOf(library) {
  const isKafka = library.some((frame) => /kafka/i.test(fileOf(frame).split('/node_modules/').pop()));
  const called = library[library.length - 1].getFunctionName() || '';
  if (isKafka && /^(send|sendBatch|produce|emit|publish)$/.test(called)) return 'send';
  if (isKafka && called === 'subscribe') return called;
  return isKafka && /commit/i.test(called) ? 'commit' : 'call';
}

// In TypeScript, if there is a source map.
function lineOf(frame) {
  const map = findSourceMap(frame.getFileName());
  const entry = map && map.findEntry(frame.getLineNumber() - 1, frame.getColumnNumber() - 1);
  if (entry && entry.originalSource) return `${pathOf(entry.originalSource)}:${entry.originalLine + 1}`;
  return `${fileOf(frame)}:${frame.getLineNumber()}`;
}

function report() {
  const frames = stack();
  const at = frames.findIndex(isOwn);
  if (at <= 0) return;
  const kind = kindOf(frames.slice(0, at));
  const line = `logquake-site ${kind}\t${frames.filter(isOwn).slice(0, 2).map(lineOf).join('\t')}\n`;
  if (kind !== 'call' || line !== lastLine) writeSync(2, line);
  lastLine = line;
}

createHook({ init: report }).enable();
