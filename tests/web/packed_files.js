// Runs start.js against one kind of mock server and prints the outcome: "starts", "reloads", or the error message.
'use strict';
const {readFileSync} = require('fs'), {runInNewContext} = require('vm'), {gzipSync} = require('zlib');
const [source, kind] = process.argv.slice(2);
const program = Buffer.from([0, 97, 115, 109, 1, 0, 0, 0]), data = Buffer.from('the files');
const thisPage = '\ufeff<!doctype html>halab.wasm.gz halab.data.gz', newerPage = '<!doctype html>other names';

/**
 * Returns a response that streams one byte at a time, without Content-Length. With `isCut` it ends in a network error.
 */
const respond = (bytes, headers = {}, isCut = false) => new Response(new ReadableStream({
  start(out) {
    for (const byte of Buffer.from(bytes))
      out.enqueue(Uint8Array.of(byte));
  },
  pull: (out) => isCut ? out.error(new TypeError('network error')) : out.close(),
}, {highWaterMark: 0}), {headers});
const status = (code) => () => new Response('', {status: code});
const packed = (file) => respond(gzipSync(file)), networkError = () => Promise.reject(new TypeError('Failed to fetch'));

/** The mock server. `file` responds to requests for the files in /lab/, and `other` to unknown paths. */
const server = {file: packed, other: status(404), page: thisPage, address: 'http://server/lab/?lab=x', load: 'navigate', ...{
  'plain': {},
  'named as gzip': {file: (file) => respond(file, {'Content-Encoding': 'gzip'})},
  'compressed once more': {file: (file) => respond(gzipSync(file), {'Content-Encoding': 'gzip'})},
  'compressed once more, and silent': {file: (file) => packed(gzipSync(file))},
  'unpacked by a proxy': {file: (file) => respond(file)},
  'all is HTML': {file: (file) => respond(gzipSync(file), {'Content-Type': 'text/html'})},
  'index.html': {address: 'http://server/lab/index.html'},
  'no final slash': {address: 'http://server/lab?lab=x'},
  'no final slash, catch-all': {address: 'http://server/lab', other: () => respond(thisPage)},
  'a page without .html': {address: 'http://server/lab/index'},
  'missing': {file: status(404)},
  'missing, catch-all': {file: () => respond(thisPage)},
  'updated': {file: status(404), page: newerPage},
  'updated, catch-all': {file: () => respond(newerPage), page: newerPage},
  'updated, and loaded again already': {file: status(404), page: newerPage, load: 'reload'},
  'forbidden': {file: status(403)},
  'half copied': {file: (file) => respond(gzipSync(file).subarray(0, 20))},
  'another file': {file: () => respond('version https://git-lfs')},
  'no connection': {file: networkError},
  'connection cut': {file: (file) => respond(gzipSync(file).subarray(0, 20), {}, true)},
  'sandbox': {file: networkError, origin: 'null'},
  'no server': {address: 'file:///lab/index.html'},
}[kind]};

function exitWith(text) {
  console.log(text);
  process.exit();
}
const statusElement = {}, location = Object.assign(new URL(server.address), {reload: () => exitWith('reloads')});
const page = {
  Response, Blob, ReadableStream, DecompressionStream, URL, URLSearchParams, WebAssembly, setTimeout, location,
  origin: server.origin,
  console: {error: () => setTimeout(() => exitWith(statusElement.textContent))},
  performance: {getEntriesByType: () => [{type: server.load}]},
  navigator: {languages: []},
  document: {documentElement: {}, getElementById: (id) => id === 'says' ? statusElement : {value: 0}},
  halab_entry() {},
  qtLoad: (config) => exitWith(data.equals(Buffer.from(config.getPreloadedPackage())) ? 'starts' : 'wrong files'),
  async fetch(name) {
    const url = new URL(name, location), file = {'/lab/halab.wasm.gz': program, '/lab/halab.data.gz': data}[url.pathname];
    return file ? server.file(file) : url.href === location.href ? respond(server.page) : server.other();
  },
};
page.window = page;
process.on('unhandledRejection', () => {}); // a browser only logs them
runInNewContext(readFileSync(source, 'utf8'), page);
