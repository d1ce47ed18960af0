/** The sizes and times of TCP that all levels of a network share. */

/** Payload of a packet on Ethernet, bytes. */
export const segmentBytes = 1460

/** The headers of TCP and IP, bytes. */
export const headerBytes = 40

/** The size of a message with the headers of its packets, bytes. */
export const onWire = (bytes: number, header: number): number =>
  bytes + header * Math.max(1, Math.ceil(bytes / segmentBytes))

/** The headers that the network adds to each packet of a model, bytes. */
export const addedHeader = (use: { readonly hasHeaders?: true }): number => (use.hasHeaders ? 0 : headerBytes)

/** The default queue of a slow or short link, packets. */
export const leastQueue = 100

/** The time in which a link transmits a full packet, s. */
export const packetTime = (bandwidth: number): number => (8 * (segmentBytes + headerBytes)) / bandwidth

/**
 * The TCP of a transfer. It gives up at the time-out `maxAttempts` in a row. Times are in seconds, the window in
 * segments.
 * @source RFC 6928 for the window; TCP_RTO_MIN of Linux
 */
export const tcpOptions = { initialWindow: 10, minTimeout: 0.2, maxAttempts: 10 } as const

/** The data that TCP sends before its first acknowledgement, bytes. */
export const firstWindow = tcpOptions.initialWindow * segmentBytes

/**
 * The longest retransmission time-out of a lasting connection, s.
 * @source TCP_RTO_MAX of Linux
 */
export const longestTimeout = 120
