// What the browser keeps for the program (app/gui/kit/platform/storage.h): settings in localStorage, and the files of the home
// folder in IndexedDB. Several tabs share both. Where the browser refuses, all stays in this tab's memory.
'use strict';

/** Set by a script, as it loads, for a page that is to leave the browser's storage alone. */
let keepsNothing = false;

(() => {
  const denied = 1, failed = 2; // StorageTrouble
  let trouble = 0, listener = null, hasAskedToKeep = false;

  /** Only the first trouble is told. @param {number} kind @param {*} error */
  function note(kind, error) {
    if (trouble || keepsNothing)
      return;
    console.warn('HA Lab cannot use the storage of this browser:', error);
    trouble = kind;
    listener?.(kind);
  }

  /** Puts a localStorage in the place of the browser's that never throws, since Qt would end the program. */
  function guardSettings() {
    const unkept = new Map();
    let real = null;
    try {
      real = keepsNothing ? null : localStorage;
      real.getItem('halab');
    } catch (error) {
      note(denied, error);
    }
    const stored = (use) => { try { return use(real); } catch { return null; } };
    const count = () => stored((all) => all.length) ?? 0;
    Object.defineProperty(window, 'localStorage', {configurable: true, value: {
      get length() { return count() + unkept.size; },
      key: (index) => (index < count() ? stored((all) => all.key(index)) : [...unkept.keys()][index - count()]) ?? '',
      getItem: (key) => unkept.get(key) ?? stored((all) => all.getItem(key)),
      setItem(key, value) {
        try {
          real.setItem(key, value);
          unkept.delete(key);
        } catch (error) {
          unkept.set(key, String(value));
          note(failed, error);
        }
      },
      removeItem(key) {
        unkept.delete(key);
        stored((all) => all.removeItem(key));
      },
    }});
    if (!navigator.cookieEnabled) // Qt would go past localStorage, with a warning for each setting
      Object.defineProperty(navigator, 'cookieEnabled', {value: true});
  }

  // The database is that of Emscripten's IDBFS, which earlier releases used: {timestamp, mode, contents} by path.
  const home = '/home/web_user', version = 21, table = 'FILE_DATA';
  /** @type {Map<string, number>} the stamp of each path when this tab and the database last agreed on it */
  const agreed = new Map();
  const stampOf = (entry) => entry && (entry.contents ? entry.timestamp.getTime() : -1);

  /** @returns {Promise<IDBDatabase>} */
  function openDatabase() {
    return new Promise((done, fail) => {
      const request = indexedDB.open(home, version);
      request.onupgradeneeded = () => {
        if (!request.result.objectStoreNames.contains(table))
          request.result.createObjectStore(table).createIndex('timestamp', 'timestamp');
      };
      request.onsuccess = () => done(request.result);
      request.onerror = () => fail(request.error);
    });
  }

  /** @returns {Map<string, object>} all files and folders below `folder`, as the database has them */
  function entriesIn(FS, folder, found = new Map()) {
    for (const name of FS.readdir(folder).filter((one) => one !== '.' && one !== '..')) {
      const path = `${folder}/${name}`, {mode, mtime: timestamp} = FS.lstat(path);
      if (FS.isFile(mode))
        found.set(path, {timestamp, mode, contents: FS.readFile(path)});
      else if (FS.isDir(mode))
        entriesIn(FS, path, found.set(path, {timestamp, mode}));
    }
    return found;
  }

  /** Does here what another tab has done. @param {string} path @param {object} [entry] none: it was deleted */
  function follow(FS, path, entry) {
    if (entry?.contents) {
      FS.mkdirTree(path.slice(0, path.lastIndexOf('/')));
      FS.writeFile(path, new Uint8Array(entry.contents));
      FS.chmod(path, entry.mode);
      FS.utime(path, stampOf(entry), stampOf(entry));
    } else if (entry) {
      FS.mkdirTree(path);
    } else if (FS.isFile(FS.lstat(path).mode)) {
      FS.unlink(path);
    } else if (FS.readdir(path).length === 2) { // . and ..
      FS.rmdir(path);
    }
  }

  /**
   * Writes what this tab has changed, and takes what others have changed.
   * @param {IDBObjectStore} store @param {Map<string, object>} stored @returns {Map<string, ?number>} what was written
   */
  function merge(FS, store, stored) {
    const here = entriesIn(FS, home), written = new Map();
    for (const path of [...new Set([...here.keys(), ...stored.keys(), ...agreed.keys()])].sort().reverse()) {
      const own = here.get(path), other = stored.get(path);
      if (stampOf(own) !== agreed.get(path)) {
        own ? store.put(own, path) : store.delete(path);
        written.set(path, stampOf(own));
      } else if (stampOf(other) !== agreed.get(path)) {
        follow(FS, path, other);
        agreed.set(path, stampOf(other));
      }
    }
    return written;
  }

  /** One transaction, so that no other tab comes between. @returns {Promise<boolean>} whether it has written */
  async function exchange(FS) {
    const database = await openDatabase();
    return new Promise((done, fail) => {
      const transaction = database.transaction(table, 'readwrite'), store = transaction.objectStore(table);
      const paths = store.getAllKeys(), entries = store.getAll();
      let written;
      entries.onsuccess = () => { // an exception here aborts the transaction
        written = merge(FS, store, new Map(paths.result.map((path, index) => [path, entries.result[index]])));
      };
      transaction.onabort = () => fail(transaction.error);
      transaction.oncomplete = () => {
        written.forEach((stamp, path) => agreed.set(path, stamp));
        done(written.size > 0);
      };
    }).finally(() => database.close());
  }

  function askToKeep() {
    if (window === top && !keepsNothing && !hasAskedToKeep)
      navigator.storage?.persist?.().catch(() => {});
    hasAskedToKeep = true;
  }

  /** @param {object} program before its main() */
  function keepFiles(program) {
    const readWaitMax = 10000;
    let tabs = null, last = Promise.resolve();
    const sync = (kind) => last = last.then(() => !keepsNothing && exchange(program.FS))
      .then((hasWritten) => hasWritten && tabs?.postMessage(null), (error) => note(kind, error));
    try {
      tabs = new BroadcastChannel('halab files');
      tabs.onmessage = () => sync(failed).then(() => program.storage.onArrival());
    } catch {} // where storage is denied
    program.storage = {
      askToKeep,
      onArrival() {},
      sync() {
        askToKeep();
        return sync(failed);
      },
      watch(told) {
        listener = told;
        if (trouble)
          told(trouble);
      },
    };
    program.addRunDependency('storage');
    Promise.race([sync(denied).then(() => true), after(readWaitMax)]).then((hasEnded) => {
      if (!hasEnded)
        note(denied, 'IndexedDB does not answer');
      program.removeRunDependency('storage');
    });
  }

  hooks.beforeStart.push((config) => {
    guardSettings();
    config.preRun.push(keepFiles);
  });
})();
