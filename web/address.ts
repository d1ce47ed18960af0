/**
 * Milliseconds between two changes of the address. Browsers take a few a second; beyond that they throw (WebKit: 100 in 30 s,
 * Firefox: 200 in 10 s) or ignore them.
 */
const interval = 500

let last = -Infinity
let wanted: string | undefined
/** The hash when the update was requested. If the reader has navigated since, the update is dropped. */
let place = ''

/** Lets the address follow what is shown, so that the page can be left and come back to. */
export function followInAddress(link: string): void {
  if (wanted === undefined) {
    place = location.hash
    setTimeout(follow, Math.max(0, last + interval - performance.now()))
  }
  wanted = link
}

function follow(): void {
  if (wanted === undefined) return
  if (location.hash === place) history.replaceState(null, '', wanted)
  wanted = undefined
  last = performance.now()
}

// What was changed last is there after a reload, too.
globalThis.addEventListener?.('pagehide', follow)
