/** A resolved study as the content of a study file again, for the page. */
import { commandLine } from '../../../analysis/command-line.ts'
import { isHidden, revealed } from '../../../experiments/inputs/hidden-values.ts'
import { plainStudyOf, type ResolvedStudy } from '../../../experiments/study/resolved.ts'
import type { Study } from '../../../experiments/study/study.ts'
import { changedSource, Place } from '../../../experiments/study/text/place.ts'
import { withSettings } from '../../../experiments/study/text/with-settings.ts'

/**
 * @param withCode a variant that has boxes of code
 * @returns the content, and whether the page shows such a study in its editor
 * @throws if named variants have code
 */
export function pageContent(study: ResolvedStudy, withCode?: Study): { content: object; isEditable: boolean } {
  const plain = plainStudyOf(study)
  if (plain !== undefined) return { content: withOpenSettings(plain.content), isEditable: 'system' in plain.content }
  if (withCode === undefined) return { content: contentOfVariants(study), isEditable: true }
  throw new Error(
    `The variants of ${study.file} have boxes of code, so the explorer shows one at a time. Choose it with ${commandLine(['--set', `variant=${withCode.source.variant}`])}`,
  )
}

/** The content with the values that `--set` gave to variables. The page needs them, and its links hide them again. */
function withOpenSettings(content: Study['content']): Study['content'] {
  const fixed = Object.entries(content.fix ?? {}).flatMap(([name, value]) =>
    isHidden(value) ? [[name, revealed(value)] as const] : [],
  )
  return fixed.length === 0 ? content : { ...content, fix: { ...content.fix, ...Object.fromEntries(fixed) } }
}

/** The content with what `sweep --set` gave, which replaces the values of each variant too. */
function contentOfVariants({ source, variants, description: { set = {} } }: ResolvedStudy): object {
  const { '--seed': _, ...notShared } = set
  const each = variants.map(({ name }) => {
    const content = new Place(source).at('variants', name).value ?? {}
    return [name, withSettings(changedSource(source, { content }), notShared).content]
  })
  const shared = withSettings(source, Object.fromEntries(Object.entries(set).filter(([name]) => name === '--seed')))
  return { ...(shared.content as object), variants: Object.fromEntries(each) }
}
