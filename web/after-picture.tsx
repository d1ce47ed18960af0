import type { FunctionComponent } from 'preact'
import { NotLoaded } from './not-loaded.tsx'
import { firstPicture } from './runs/first-picture.ts'
import { useAwaited } from './use-awaited.ts'

/** A component whose code is loaded once the first picture is drawn. */
export function afterPicture<Props extends object>(
  load: () => Promise<FunctionComponent<Props>>,
): FunctionComponent<Props> {
  return (props) => {
    const loaded = useAwaited(async () => ({ Loaded: await firstPicture.then(load).catch(() => NotLoaded) }), [])
    return loaded ? <loaded.Loaded {...props} /> : <div />
  }
}
