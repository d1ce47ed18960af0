import { gzipSync } from 'fflate'
import type { Files } from './zip.ts'

const block = 512

/**
 * A compressed tar archive, as npm installs it from a file. Equal files give equal bytes: entries are sorted, and carry neither the time nor
 * the owner of their files.
 * @param files Relative paths; programs among them are those that `isProgram` names
 * @source POSIX.1-1988, format of the ustar header
 */
export function tarGzip(files: Files, isProgram: (path: string) => boolean): Uint8Array {
  const parts = [...files]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([path, bytes]) => [header(path, bytes.length, isProgram(path) ? 0o755 : 0o644), bytes, padding(bytes)])
  return gzipSync(Buffer.concat([...parts, new Uint8Array(2 * block)]), { level: 6, mtime: new Date(1980, 0, 1) })
}

function header(path: string, size: number, mode: number): Uint8Array {
  const bytes = new Uint8Array(block)
  const encoder = new TextEncoder()
  const set = (at: number, text: string): void => void encoder.encodeInto(text, bytes.subarray(at))
  const octal = (value: number, digits: number): string => value.toString(8).padStart(digits, '0')
  // A long path is cut at a slash: at most 155 letters before it, at most 100 behind it.
  const cut = path.length <= 100 ? -1 : path.indexOf('/', path.length - 101)
  set(0, path.slice(cut + 1))
  set(100, octal(mode, 7))
  set(108, octal(0, 7))
  set(116, octal(0, 7))
  set(124, octal(size, 11))
  set(136, octal(0, 11))
  set(148, '        ')
  set(156, '0')
  set(257, 'ustar\u000000')
  if (cut > 0) set(345, path.slice(0, cut))
  const sum = bytes.reduce((total, byte) => total + byte, 0)
  set(148, `${octal(sum, 6)}\u0000 `)
  return bytes
}

const padding = ({ length }: Uint8Array): Uint8Array => new Uint8Array((block - (length % block)) % block)
