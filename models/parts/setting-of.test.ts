import { expect, expectTypeOf, it } from 'vitest'
import type { Resolved } from '../framework/model/declaration.ts'
import type { RoutingKey } from '../framework/systems/capacity/uneven-load.ts'
import type { CommonSettings } from '../framework/systems/parts/common-settings.ts'
import type { builtInKinds } from './all-kinds.ts'
import { settingOf } from './setting-of.ts'

type Settings<Kind extends keyof typeof builtInKinds> = Resolved<(typeof builtInKinds)[Kind]['parameters']>

it('reads a parameter under the name of its part', () => {
  expect(settingOf({ 'web.servers': 4 }, 'web', 'station.servers')).toBe(4)
  expect(settingOf({ 'web.servers': 4 }, 'db', 'station.servers')).toBeUndefined()
})

it('makes it a type error to rename a parameter that the framework reads', () => {
  expectTypeOf<Settings<'open-clients' | 'sessions'>>().toExtend<Pick<CommonSettings, 'class' | 'keys'>>()
  expectTypeOf<Settings<'closed-clients'>>().toExtend<Pick<CommonSettings, 'class' | 'keys' | 'think'>>()
  expectTypeOf<Settings<'agents'>>().toExtend<Pick<CommonSettings, 'class' | 'think'>>()
  expectTypeOf<Settings<'health-check'>>().toExtend<Pick<CommonSettings, 'class'>>()
  expectTypeOf<Settings<'station'>>().toExtend<Pick<CommonSettings, 'work'>>()
  expectTypeOf<Settings<'service'>>().toExtend<Pick<CommonSettings, 'work'>>()
  expectTypeOf<Settings<'remote'>>().toExtend<Pick<CommonSettings, 'loss'>>()
  expectTypeOf<Settings<'balancer'>>().toExtend<Record<RoutingKey, unknown>>()
})
