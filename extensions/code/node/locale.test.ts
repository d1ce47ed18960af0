import { execFileSync } from 'node:child_process'
import { afterEach, expect, it, vi } from 'vitest'
import { runCode } from '../testing/run-code.ts'

const source = `
  const texts = ['2026-03-08T02:30', '2026-11-01T01:30:00.5', '2026-07-01', '2026-07-01 12:00', 'July 4, 2026', '7/4/2026 3:04 PM',
    '2026-07-01T12:00Z', '2026-07-01T12:00:00+05:30', 'Wed, 01 Jul 2026 12:00:00 GMT', 'Jul 1 2026 12:00 EST', 'never', '', '2026-7-1']
  const dates = [...texts.map((text) => new Date(text)), new Date(2026, 2, 29, 2, 30), new Date(99, 0), new Date(0)]
  for (const date of dates) {
    console.log(+date, date.getHours(), date.getDay(), date.getDate(), date.getYear(), date.getTimezoneOffset())
    console.log(String(date).split(' (')[0], date.toDateString(), Date.parse(String(date)), date.toLocaleString(), date.toLocaleTimeString([]))
    console.log(date.setHours(26, 5), date.setMonth(11), date.setFullYear(2030))
  }
  console.log((1234.5).toLocaleString(), [1e4, 10n ** 4n].toLocaleString(), 'ä'.localeCompare('z'), 'İ'.toLocaleLowerCase())
  console.log(new Intl.NumberFormat('xx').format(1234.5), Intl.DateTimeFormat().format(0), Intl.NumberFormat().resolvedOptions().locale)`

afterEach(() => void vi.unstubAllEnvs())

it.each([
  {},
  { TZ: 'America/New_York', LANG: 'sv_SE.UTF-8' },
  { TZ: 'Europe/Berlin', LC_ALL: 'tr_TR.UTF-8' },
  { TZ: 'Asia/Kathmandu' },
])('code with the env %j gets the dates and texts that Node gives there, in any zone of the machine', async (env) => {
  const inNode = execFileSync(process.execPath, ['-e', source], { env: { TZ: 'UTC', ...env }, encoding: 'utf8' })
  vi.stubEnv('TZ', 'Pacific/Marquesas')
  const { getHours } = Date.prototype
  const { log } = await runCode(source, { box: { env: env as Record<string, string> } })
  expect(log.map((line) => line.slice('0 '.length))).toEqual(inNode.trimEnd().split('\n'))
  expect(Date.prototype.getHours).toBe(getHours)
})
