import { writeFileSync } from 'node:fs'
import { cpus, loadavg } from 'node:os'

/** What figures depend on; they are comparable only where it is the same. */
export const machine = {
  node: process.version,
  v8: process.versions.v8,
  arch: process.arch,
  cpu: cpus()[0]?.model ?? 'unknown',
  cores: cpus().length,
}

/** Load average over the last minute: above the number of cores, others were at work. */
export const load = (): number => Math.round(loadavg()[0]! * 10) / 10

/** Writes figures as JSON, with the machine that gave them. Does nothing without a file. */
export function writeFigures(file: string | undefined, figures: object): void {
  if (file === undefined) return
  writeFileSync(file, `${JSON.stringify({ machine: { ...machine, load: load() }, ...figures }, undefined, 2)}\n`)
}
