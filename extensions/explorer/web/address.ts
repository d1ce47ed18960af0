/**
 * Milliseconds between two changes of the address. Browsers take a few a second; beyond that they throw (WebKit: 100 in 30 s,
 * Firefox: 200 in 10 s) or ignore them.
 */
const interval = 500

let last = -Infinity
let wanted: string | undefined
/** The hash of the page that is shown. While the address differs, the reader is leaving, and updates are dropped. */
let shown = ''
/** The link to what is shown, which the address may not have yet. */
let latest = ''

/** Gives the address to a page that has just been opened, and drops the pending update of the previous page. */
export function openedAt(hash: string): void {
  shown = latest = hash
  wanted = undefined
}

/** Lets the address follow what is shown, so that the page can be left and come back to. */
export function followInAddress(link: string): void {
  if (wanted === undefined) setTimeout(follow, Math.max(0, last + interval - performance.now()))
  wanted = latest = link
}

function follow(): void {
  if (wanted === undefined) return
  if (location.hash === shown) {
    history.replaceState(history.state, '', wanted)
    shown = location.hash
  }
  wanted = undefined
  last = performance.now()
}

/** The hash that the page has in the history, and the one that it should have. They differ just after an edit. */
export const hashesOfPage = (): readonly [written: string, latest: string] => [shown, latest]

/** Makes Back return to what is shown now. For a button that replaces the reader's changes. */
export function keepInHistory(): void {
  follow()
  history.pushState(history.state, '', location.href)
  // The new entry needs its own address at once: Back between equal addresses would leave the page as it is.
  last = -Infinity
}

// What was changed last is there after a link and Back.
globalThis.addEventListener?.('click', ({ target }) => (target as Element).closest('a') && follow(), true)
