/** Process-to-resource binding: to that very resource, to one with the same content, or to any of its type. */
export const bindings = ['identifier', 'value', 'type'] as const
/** Resource-to-machine binding: free to move, movable at a high cost, or immovable. */
export const attachments = ['unattached', 'fastened', 'fixed'] as const
/** How a resource is handled on migration: move it, copy it, access it remotely, or rebind to a local one. */
export const actions = ['move', 'copy', 'refer', 'rebind'] as const

export type Action = (typeof actions)[number]

/**
 * The possible actions, best first.
 * @source Fuggetta, Picco and Vigna, "Understanding code mobility", IEEE TSE 24(5), 1998; as a matrix: Tanenbaum and van Steen, Distributed
 * Systems (2007), section 3.5
 */
export const allowed: Readonly<
  Record<(typeof bindings)[number], Readonly<Record<(typeof attachments)[number], readonly Action[]>>>
> = {
  identifier: { unattached: ['move', 'refer'], fastened: ['refer', 'move'], fixed: ['refer'] },
  value: { unattached: ['copy', 'move', 'refer'], fastened: ['refer', 'copy'], fixed: ['refer'] },
  type: { unattached: ['rebind', 'move', 'refer'], fastened: ['rebind', 'refer', 'copy'], fixed: ['rebind', 'refer'] },
}
