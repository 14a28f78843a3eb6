// Client for the Prometheus HTTP API v1.

/* Returns the error message for a server that is not ready, with the WAL replay progress if available. */
async function notReadyMessage() {
  try {
    const {data} = await (await fetch('api/v1/status/walreplay', {cache: 'no-store'})).json();
    return 'This Prometheus is starting: it reads its log, segment ' + data.current + ' of ' + data.max + '.';
  } catch {
    return 'This Prometheus is not ready.';
  }
}

/* Sends a request and returns the full response body: {data, warnings, infos}. With `isLong`, the parameters go in a
   POST body. Rejects with the server's error message, or with an AbortError if `signal` is aborted. */
export async function askFully(path, parameters, {isLong, signal} = {}) {
  const form = new URLSearchParams(parameters || {});
  const options = {cache: 'no-store', signal};
  if (isLong) Object.assign(options, {method: 'POST', body: form});
  let response;
  try {
    response = await fetch('api/v1/' + path + (isLong || !String(form) ? '' : '?' + form), options);
  } catch (error) {
    throw error.name === 'AbortError' ? error : new Error('This Prometheus does not answer.');
  }
  const text = await response.text();
  if (response.status === 503 && !text.startsWith('{')) throw new Error(await notReadyMessage());
  let body;
  try {
    body = JSON.parse(text);
  } catch {
    throw new Error(text.trim() || response.status + ' ' + response.statusText);
  }
  if (body.status !== 'success') throw new Error(body.error);
  return body;
}

/* Like askFully(), but returns only `data`. */
export const ask = async (path, parameters, options) => (await askFully(path, parameters, options)).data;
