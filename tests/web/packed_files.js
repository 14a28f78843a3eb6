// Gives fetchPacked() of start.js a file as browsers get it from servers, and prints what comes of it.
'use strict';
const {readFileSync} = require('fs'), {runInNewContext} = require('vm'), {gzipSync} = require('zlib');
const [source, isPacked, encoding] = process.argv.slice(2);
const bytes = isPacked === 'packed' ? gzipSync('the file') : Buffer.from('the file');
const body = new ReadableStream({
  start(out) { // the smallest pieces that a network can make
    for (const byte of bytes)
      out.enqueue(Uint8Array.of(byte));
    out.close();
  },
});
const page = {
  Response, TransformStream, DecompressionStream, URLSearchParams, Uint8Array,
  WebAssembly: undefined, // so it starts nothing
  console: {error() {}},
  fetch: async () => new Response(body, {headers: encoding ? {'Content-Encoding': encoding} : {}}),
  location: {search: ''},
  navigator: {languages: []},
  document: {documentElement: {}, getElementById: () => ({value: 0})},
};
runInNewContext(readFileSync(source, 'utf8'), page);
page.fetchPacked('halab.data', 'text/plain').then((file) => file.text()).then(console.log);
