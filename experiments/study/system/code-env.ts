/** Decides which values of a box of code are hidden: see runtime/box/hidden-values.ts. */
import { textOfValue } from '../../../models/framework/parameters/data/input-texts.ts'
import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import type { CodeBox } from '../../../runtime/box/code-part.ts'
import { hide, isCredential, isHidden, orFromEnvironment } from '../../../runtime/box/hidden-values.ts'
import { isInPackage } from '../../../runtime/bundle/bundle.ts'
import { namesRead } from '../fields.ts'
import type { TextReader } from '../input-reader.ts'
import { Place } from '../text/place.ts'
import { plainValue } from '../factors/list-items.ts'

/** The study file that has each hidden value, where this process has read one. */
export const originOfHidden = new Map<string, string>()

const secretFile =
  /(^|\/)(\.env(\.[^/]*)?|\.(npmrc|netrc|pgpass|htpasswd)|id_(rsa|ecdsa|ed25519)|\.?(secrets?|credentials?|service-?account)(\.(json|ya?ml|txt|ini|toml))?)$|(^|\/)(\.ssh|\.aws|\.git|\.?secrets)\/|\.(env|pem|key|p12|pfx|jks|keystore)$/i

/** Whether a file of the user may hold credentials, by its path. */
export function isSecretFile(path: string): boolean {
  return secretFile.test(path.replaceAll('\\', '/')) && !isInPackage(path) && !/\.[mc]?[jt]sx?$/.test(path)
}

/** What stands for a value that the study at a place has, or had before it was saved. */
function hideIn({ source }: Place, name: string, value: PlainValue): string {
  if (isHidden(value)) return orFromEnvironment(value)
  originOfHidden.set(hide(name, value), source.file)
  return hide(name, value)
}

/**
 * The variables of a box as results have them. A value is hidden, unless it is no credential and the study varies its
 * variable or computes with it.
 * @param place of the box in its study
 * @param readText finds the file of a design
 */
export function hiddenEnv(
  box: Pick<CodeBox, 'name' | 'env'>,
  place: Place,
  readText: TextReader,
): { env: Record<string, PlainValue>; constants: string[] } {
  const root = new Place(place.source)
  const written = JSON.stringify([root.source.named, ['vary', 'also', 'claims'].map((key) => root.at(key).value)])
  const used = [...written.split(/[^\w.]/), ...namesRead(root, readText)]
  const parameterOf = (name: string): string => `${box.name}.env.${name}`
  const constants = Object.keys(box.env ?? {}).filter((name) => !used.includes(parameterOf(name)))
  const env: Record<string, PlainValue> = {}
  for (const [name, given] of Object.entries(box.env ?? {})) {
    // A saved study has hidden values, and may have come to vary them.
    const value = isHidden(given) ? (plainValue(textOfValue(given) ?? given) as PlainValue) : given
    env[name] = constants.includes(name) || isCredential(name, value) ? hideIn(place, name, given) : value
    const fixed = root.at('fix', parameterOf(name)).value as PlainValue | undefined
    if (fixed !== undefined && isCredential(name, fixed)) hideIn(place, name, fixed)
  }
  return { env, constants }
}

/** A box as it is saved with results: with `hiddenEnv`, and with a hidden variable in place of each file with credentials. */
export function withHiddenValues(box: CodeBox, place: Place, readText: TextReader): CodeBox {
  const { env, constants } = hiddenEnv(box, place, readText)
  const files = { ...box.bundle.files }
  const secretFiles: Record<string, string> = {}
  for (const path of Object.keys(files).filter(isSecretFile)) {
    let name = `FILE_${path
      .replaceAll(/[\W_]+/g, '_')
      .replace(/^_/, '')
      .toUpperCase()}_BASE64`
    while (name in env) name = `_${name}`
    env[name] = hideIn(place, name, files[path]!)
    secretFiles[path] = name
    files[path] = ''
  }
  const hasSecretFiles = Object.keys(secretFiles).length > 0
  return { ...box, env, constants, bundle: { ...box.bundle, files }, ...(hasSecretFiles && { secretFiles }) }
}
