/** Matches esbuild's call at the end of a `using` block. Group 2 is its error flag, which the fix reads and resets. */
const disposal = /(__callDispose\d*\(_stack\d*, _error\d*, (_hasError\d*))\)/g

/**
 * Corrects what esbuild makes of `using`. It keeps the error that ended a block in a `var`, and so throws it again at the end of
 * every later pass of a loop: after one time-out, a process would time out forever. The lines stay where they are.
 * Models are compiled without `using` because not all browsers have it, and because V8's own takes twice as long.
 */
export function mendUsing(compiled: string): string {
  return compiled.replace(disposal, '$1 && !($2 = false))')
}
