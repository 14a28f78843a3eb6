// Runs start.js against one kind of server, and prints what comes of it: "starts", "reloads", or the page's sentence.
'use strict';
const {readFileSync} = require('fs'), {runInNewContext} = require('vm'), {gzipSync} = require('zlib');
const [source, kind] = process.argv.slice(2);
const program = Buffer.from([0, 97, 115, 109, 1, 0, 0, 0]), data = Buffer.from('the files');
const thisPage = '\ufeff<!doctype html>halab.wasm.gz halab.data.gz', laterPage = '<!doctype html>other names';

/** In the smallest pieces that a network can make, and without a length. */
const sent = (bytes, headers = {}, isCut = false) => new Response(new ReadableStream({
  start(out) {
    for (const byte of Buffer.from(bytes))
      out.enqueue(Uint8Array.of(byte));
  },
  pull: (out) => isCut ? out.error(new TypeError('network error')) : out.close(),
}, {highWaterMark: 0}), {headers});
const status = (code) => () => new Response('', {status: code});
const packed = (file) => sent(gzipSync(file)), lost = () => Promise.reject(new TypeError('Failed to fetch'));

/** `file` answers for a file of the folder /lab/, `other` for what is not there. */
const server = {file: packed, other: status(404), page: thisPage, address: 'http://server/lab/?lab=x', load: 'navigate', ...{
  'plain': {},
  'named as gzip': {file: (file) => sent(file, {'Content-Encoding': 'gzip'})},
  'compressed once more': {file: (file) => sent(gzipSync(file), {'Content-Encoding': 'gzip'})},
  'compressed once more, and silent': {file: (file) => packed(gzipSync(file))},
  'unpacked by a proxy': {file: (file) => sent(file)},
  'all is HTML': {file: (file) => sent(gzipSync(file), {'Content-Type': 'text/html'})},
  'index.html': {address: 'http://server/lab/index.html'},
  'no final slash': {address: 'http://server/lab?lab=x'},
  'no final slash, catch-all': {address: 'http://server/lab', other: () => sent(thisPage)},
  'a page without .html': {address: 'http://server/lab/index'},
  'missing': {file: status(404)},
  'missing, catch-all': {file: () => sent(thisPage)},
  'updated': {file: status(404), page: laterPage},
  'updated, catch-all': {file: () => sent(laterPage), page: laterPage},
  'updated, and loaded again already': {file: status(404), page: laterPage, load: 'reload'},
  'forbidden': {file: status(403)},
  'half copied': {file: (file) => sent(gzipSync(file).subarray(0, 20))},
  'another file': {file: () => sent('version https://git-lfs')},
  'no connection': {file: lost},
  'connection cut': {file: (file) => sent(gzipSync(file).subarray(0, 20), {}, true)},
  'sandbox': {file: lost, origin: 'null'},
  'no server': {address: 'file:///lab/index.html'},
}[kind]};

function end(text) {
  console.log(text);
  process.exit();
}
const says = {}, location = Object.assign(new URL(server.address), {reload: () => end('reloads')});
const page = {
  Response, Blob, ReadableStream, DecompressionStream, URL, URLSearchParams, WebAssembly, setTimeout, location,
  origin: server.origin,
  console: {error: () => setTimeout(() => end(says.textContent))},
  performance: {getEntriesByType: () => [{type: server.load}]},
  navigator: {languages: []},
  document: {documentElement: {}, getElementById: (id) => id === 'says' ? says : {value: 0}},
  halab_entry() {},
  qtLoad: (config) => end(data.equals(Buffer.from(config.getPreloadedPackage())) ? 'starts' : 'wrong files'),
  async fetch(name) {
    const url = new URL(name, location), file = {'/lab/halab.wasm.gz': program, '/lab/halab.data.gz': data}[url.pathname];
    return file ? server.file(file) : url.href === location.href ? sent(server.page) : server.other();
  },
};
page.window = page;
process.on('unhandledRejection', () => {}); // a browser only logs them
runInNewContext(readFileSync(source, 'utf8'), page);
