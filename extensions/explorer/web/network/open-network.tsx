import { replicationOf } from '../../../../experiments/study/design/plan.ts'
import { hasNetwork } from '../../../../models/framework/network/stated.ts'
import { NotLoaded } from '../not-loaded.tsx'
import { firstPicture } from '../runs/first-picture.ts'
import type { Setting } from '../setting/setting.ts'
import { useAwaited } from '../use-awaited.ts'
import type { NetworkProps } from './network.tsx'

export function isOnNetwork({ study }: Setting): boolean {
  const { network } = study.model
  return network !== undefined && (!network.optional || hasNetwork(replicationOf(study, 0).parameters))
}

/** The network of a setting, if it has one. Its code is loaded once the first curve is drawn. */
export function OpenNetwork(props: NetworkProps) {
  const isWanted = isOnNetwork(props.setting)
  const loaded = useAwaited(async () => {
    if (!isWanted) return undefined
    return await firstPicture.then(() => import('./network.tsx')).catch(() => ({ Network: NotLoaded }))
  }, [isWanted])
  return isWanted && loaded ? <loaded.Network {...props} /> : null
}
