import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { distRoot, packageRoot } from '../../models/catalogue/package-root.ts'
import { parseLine, type Line } from './line.ts'
import { peers, type Peer } from './peers.ts'

/** Longest time one run may take, ms; a slow peer on a busy machine takes a minute. */
const TIME_LIMIT = 600_000

/** The folder of the peers' sources. */
export const programs = join(packageRoot, 'bench/peers/programs')

/** Node as the programs of Meanwhile need it. */
export const node: readonly string[] = [process.execPath, '--expose-gc']

export const meanwhileCommand: readonly string[] = [...node, join(distRoot, 'bench/peers/meanwhile.js')]

/** @throws Error when it is not the name of a peer */
export function peerNamed(wanted: string): Peer {
  const found = peers.find(({ name }) => name === wanted)
  if (found !== undefined) return found
  throw new Error(`--peers ${wanted}: expected some of ${peers.map(({ name }) => name).join(', ')}.`)
}

/** Runs an engine's program on a workload in a fresh process. @throws Error when it fails or prints no result */
export function lineOf([program, ...first]: readonly string[], args: readonly string[]): Line {
  return parseLine(
    execFileSync(program!, [...first, ...args], {
      encoding: 'utf8',
      timeout: TIME_LIMIT,
      stdio: ['ignore', 'pipe', 'pipe'],
    }),
  )
}
