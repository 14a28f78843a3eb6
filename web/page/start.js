// Starts HA Lab in this page: fetches the program and its files with a progress bar, and says what is wrong where it
// cannot run. web/make_page.sh puts this script into index.html, and all others of this folder after it.
'use strict';

/** How other scripts take part in the start. */
const hooks = {
  /** @type {((config: object, place: ?string) => void | Promise<void>)[]} with qtLoad's settings, and ownClass() */
  beforeStart: [],
  /** @type {((program: object) => void)[]} */
  afterStart: [],
  /** Files of earlier visits (offline.js). */
  copies: {find: async (name) => undefined, keep(name, bytes) {}, async forget() {}},
};

const texts = {
  en: {
    loading: 'Loading HA Lab…',
    starting: 'Starting HA Lab…',
    old: 'This browser is too old for HA Lab. Use Chrome, Edge or Firefox from 2023 or later, or Safari 16.4 or later.',
    file: 'HA Lab needs a web server. Run “halab serve --folder .” or “python3 -m http.server --bind 127.0.0.1” in this folder, and open the address that it prints.',
    failed: 'HA Lab could not be loaded.',
    connection: 'The file %1 did not arrive. Check the connection, then load this page again.',
    frame: 'This frame may not load the file %1. Add allow-same-origin to its sandbox attribute.',
    missing: 'The server does not have the file %1. Load this page again in a minute. If that does not help, copy the whole folder of HA Lab to the server again.',
    refused: 'The server answered the request for %1 with error %2.',
    damaged: 'The file %1 is damaged or incomplete. Load this page again. If that does not help, copy it to the server again.',
    other: 'The browser says: %1',
    ended: 'HA Lab has stopped because of an error. Load this page again to continue.',
  },
  de: {
    loading: 'HA Lab wird geladen …',
    starting: 'HA Lab startet …',
    old: 'Dieser Browser ist zu alt für HA Lab. Nimm Chrome, Edge oder Firefox ab 2023 oder Safari ab 16.4.',
    file: 'HA Lab braucht einen Webserver. Starte in diesem Ordner „halab serve --folder .“ oder „python3 -m http.server --bind 127.0.0.1“ und öffne die angezeigte Adresse.',
    failed: 'HA Lab konnte nicht geladen werden.',
    connection: 'Die Datei %1 ist nicht angekommen. Prüfe die Verbindung und lade die Seite neu.',
    frame: 'Dieser Frame darf die Datei %1 nicht laden. Ergänze allow-same-origin in seinem Attribut sandbox.',
    missing: 'Der Server hat die Datei %1 nicht. Lade die Seite in einer Minute neu. Wenn das nicht hilft, kopiere den ganzen Ordner von HA Lab noch einmal auf den Server.',
    refused: 'Der Server hat die Anfrage nach %1 mit dem Fehler %2 beantwortet.',
    damaged: 'Die Datei %1 ist beschädigt oder unvollständig. Lade die Seite neu. Wenn das nicht hilft, kopiere die Datei noch einmal auf den Server.',
    other: 'Der Browser meldet: %1',
    ended: 'HA Lab wurde durch einen Fehler beendet. Lade die Seite neu, um weiterzumachen.',
  },
  fr: {
    loading: 'Chargement de HA Lab…',
    starting: 'Démarrage de HA Lab…',
    old: 'Ce navigateur est trop ancien pour HA Lab. Utilisez Chrome, Edge ou Firefox à partir de 2023, ou Safari à partir de la version 16.4.',
    file: 'HA Lab a besoin d’un serveur web. Lancez « halab serve --folder . » ou « python3 -m http.server --bind 127.0.0.1 » dans ce dossier, puis ouvrez l’adresse affichée.',
    failed: 'Impossible de charger HA Lab.',
    connection: 'Le fichier %1 n’est pas arrivé. Vérifiez la connexion, puis rechargez la page.',
    frame: 'Ce cadre n’a pas le droit de charger le fichier %1. Ajoutez allow-same-origin à son attribut sandbox.',
    missing: 'Le serveur n’a pas le fichier %1. Rechargez la page dans une minute. Si cela ne suffit pas, copiez de nouveau tout le dossier de HA Lab sur le serveur.',
    refused: 'Le serveur a répondu à la demande de %1 par l’erreur %2.',
    damaged: 'Le fichier %1 est endommagé ou incomplet. Rechargez la page. Si cela ne suffit pas, copiez-le de nouveau sur le serveur.',
    other: 'Le navigateur indique : %1',
    ended: 'HA Lab s’est arrêté à cause d’une erreur. Rechargez la page pour continuer.',
  },
};
const asked = new URLSearchParams(location.search);
const language = [asked.get('language'), ...navigator.languages].map((one) => String(one).slice(0, 2).toLowerCase())
  .find((one) => one in texts) ?? 'en';
document.documentElement.lang = language;

/** As the page was asked for: the program changes the address. */
const pageAddress = new URL(location.href);
const loading = document.getElementById('loading');
const bar = document.getElementById('bar');

/** @param {string} text */
function say(text) {
  document.getElementById('says').textContent = text;
}

/** @param {string} text @param {*} error */
function stopWith(text, error) {
  console.error(error);
  say(text);
  bar.hidden = true;
  loading.hidden = false;
}

/** Why a file cannot be used. Streams put an error of their own in its place, so the first one is noted. */
class FileError extends Error {
  /** @type {?FileError} */
  static first = null;

  /** @param {string} why one of the texts @param {string} file @param {number} [status] */
  constructor(why, file, status) {
    super(texts[language][why].replace('%1', file).replace('%2', status));
    Object.assign(this, {why, file});
    FileError.first ??= this;
  }
}

/** WebAssembly with exceptions, which the program uses: a function with an empty `try`. */
function canRun() {
  return typeof WebAssembly === 'object' && typeof DecompressionStream === 'function' &&
    WebAssembly.validate(new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 10, 8, 1, 6, 0, 6, 64, 25, 11, 11]));
}

/** @param {ReadableStream} stream @returns {Promise<[string, ReadableStream]>} its first bytes as letters, and all of it */
async function peek(stream) {
  const wanted = 64, [beginning, whole] = stream.tee(), reader = beginning.getReader();
  let first = '';
  for (let piece; first.length < wanted && !(piece = await reader.read()).done;)
    first += String.fromCharCode(...piece.value.subarray(0, wanted));
  reader.cancel().catch(() => {});
  return [first, whole];
}

/**
 * The same bytes. `seen` gets each piece, and nothing at the end.
 * @param {ReadableStream} stream @param {() => Error} failure @param {(piece?: Uint8Array) => void} seen
 */
function watched(stream, failure, seen) {
  const reader = stream.getReader();
  return new ReadableStream({
    async pull(out) {
      const {done, value} = await reader.read().catch(() => Promise.reject(failure()));
      seen(value);
      return done ? out.close() : out.enqueue(value);
    },
  });
}

/**
 * A file beside the page, whatever the server calls its type. Some servers answer a name that they do not know with a
 * page, and some send the page of the folder /lab/ for /lab, too.
 * @param {string} name @returns {Promise<ReadableStream>}
 */
async function download(name) {
  const lost = () => new FileError(globalThis.origin === 'null' ? 'frame' : 'connection', name);
  const folders = /(\/|\.html?)$/.test(pageAddress.pathname) ? [''] : [`${pageAddress.origin}${pageAddress.pathname}/`, ''];
  let status;
  for (const folder of folders) {
    const response = await fetch(new URL(folder + name, pageAddress), {cache: 'no-cache'}).catch(() => Promise.reject(lost()));
    status = response.ok ? 404 : response.status;
    if (!response.ok || !response.body)
      continue;
    const [first, whole] = await peek(watched(response.body, lost, () => {}));
    if (!/^(\xef\xbb\xbf)?\s*<(!|html|head)/i.test(first))
      return whole;
  }
  throw new FileError(status === 404 || status === 410 ? 'missing' : 'refused', name, status);
}

/**
 * A file of the program. Its name has a hash of its content, so a copy is as good as the server's. Content-Encoding
 * does not say whether the browser has unpacked it, or only a second layer that the server added. Its first bytes do.
 * @param {string} name @param {string} [type] @returns {Promise<Response>}
 */
async function fetchPacked(name, type = 'application/octet-stream') {
  const layersMax = 2, damaged = () => new FileError('damaged', name), pieces = [];
  const copy = await hooks.copies.find(name);
  let stream = watched(copy?.body ?? await download(name), damaged, (piece) => {
    bar.value += piece?.length ?? 0;
    if (piece && !copy)
      pieces.push(piece);
  });
  for (let layer = 0, first; layer < layersMax; ++layer) {
    [first, stream] = await peek(stream);
    if (first.startsWith('\x1f\x8b')) // RFC 1952
      stream = watched(stream.pipeThrough(new DecompressionStream('gzip')), damaged, () => {});
  }
  const whole = watched(stream, damaged, (piece) => piece || copy || hooks.copies.keep(name, new Blob(pieces)));
  return new Response(whole, {headers: {'Content-Type': type}});
}

/** The class that has sent this page, such as 192.168.178.23:7410; none where it is any other web server. */
async function ownClass() {
  const answer = await fetch('class/1').catch(() => null);
  const about = answer?.ok ? await answer.json().catch(() => null) : null;
  return about?.class === 1 ? location.host : null;
}

/** @param {number} milliseconds @returns {Promise<null>} */
function after(milliseconds) {
  return new Promise((done) => setTimeout(done, milliseconds, null));
}

/** Qt's and Emscripten's scripts, unless the page has them. As text, since a server may give scripts a wrong type. */
async function loadRuntime() {
  if (typeof qtLoad === 'function')
    return;
  const script = document.createElement('script');
  script.textContent = await (await fetchPacked('halab.js.gz')).text();
  document.body.append(script);
}

/** @returns {Promise<WebAssembly.Module>} */
async function loadProgram() {
  const name = 'halab.wasm.gz';
  return WebAssembly.compileStreaming(await fetchPacked(name, 'application/wasm')).catch((error) => {
    const isForbidden = /security policy|CSP/i.test(error.message);
    throw error instanceof WebAssembly.CompileError && !isForbidden ? new FileError('damaged', name) : error;
  });
}

async function start() {
  const classWaitMax = 5000; // for a network that neither answers nor refuses
  say(texts[language].loading);
  if (document.readyState === 'loading') // the other scripts follow
    await new Promise((done) => document.addEventListener('DOMContentLoaded', done));
  const asksForClass = ownClass();
  const [module, files] = await Promise.all(
    [loadProgram(), fetchPacked('halab.data.gz').then((file) => file.arrayBuffer()), loadRuntime()]);
  say(texts[language].starting);
  const config = {
    arguments: [],
    getPreloadedPackage: () => files,
    preRun: [],
    qt: {
      entryFunction: halab_entry,
      module,
      containerElements: [document.getElementById('screen')],
      onExit: ({crashed, text}) => crashed && stopWith(texts[language].ended, text),
    },
  };
  const place = await Promise.race([asksForClass, after(classWaitMax)]);
  for (const hook of hooks.beforeStart)
    await hook(config, place);
  await after(0); // the text is seen before the program takes the thread
  window.halab = await qtLoad(config);
  for (const hook of hooks.afterStart)
    hook(window.halab);
  requestAnimationFrame(() => requestAnimationFrame(() => {
    loading.hidden = true;
    performance.mark('first picture'); // for docs/figures.md
  }));
}

/**
 * Whether this page is of an earlier release, and loading it again will bring the server's. Never twice in a row.
 * @param {string} missing a file that this page names
 */
async function isOutdated(missing) {
  if (performance.getEntriesByType('navigation')[0]?.type === 'reload')
    return false;
  const answer = await fetch(pageAddress, {cache: 'reload'});
  return answer.ok && !(await answer.text()).includes(missing);
}

/** @param {*} error */
async function giveUp(error) {
  const cause = FileError.first;
  if (cause?.why === 'damaged')
    await hooks.copies.forget();
  else if (cause && await isOutdated(cause.file).catch(() => false))
    return location.reload();
  const why = cause?.message ?? texts[language].other.replace('%1', () => error?.message ?? error);
  stopWith(`${texts[language].failed} ${why}`, cause ?? error);
}

if (pageAddress.protocol === 'file:')
  stopWith(texts[language].file, 'there is no web server');
else if (!canRun())
  stopWith(texts[language].old, 'WebAssembly with exceptions is missing');
else
  start().catch(giveUp);
