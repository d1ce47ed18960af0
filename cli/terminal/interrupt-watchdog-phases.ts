/** The values of the cell that the watchdog's thread shares with the main thread, in the order in which they occur. */
export const phases = { starting: 0, watching: 1, ending: 2, ended: 3 } as const
