import type { Tokens, Usage } from '../../systems/calls/tokens.ts'

/**
 * The tokens of a batch: one request with all the prompts, and all the answers. Its usage is shared out among the members, in
 * proportion to what they asked for.
 */
export function mergedTokens(members: readonly Tokens[]): Tokens | undefined {
  if (members.length <= 1) return members[0]
  const sum = (of: (one: Tokens) => number): number => members.reduce((total, one) => total + of(one), 0)
  const isStated = members.every(({ output }) => output !== undefined)
  const wanted = (one: Tokens): number => (isStated ? Math.min(one.output!, one.maxOutput) : 1)
  const [prompt, output] = [sum((one) => one.prompt), sum(wanted)]
  let latest: Usage | undefined
  return {
    prompt,
    output: isStated ? output : undefined,
    maxOutput: sum((one) => one.maxOutput),
    // Only the first prompt is at the start, and the answer does not follow it.
    prefix: members[0]!.prefix.map(({ id, tokens }) => ({ id, tokens })),
    get usage() {
      return latest
    },
    set usage(usage) {
      latest = usage
      if (usage === undefined) return
      for (const [place, one] of members.entries())
        one.usage = {
          cached: place === 0 ? Math.min(usage.cached, one.prompt) : 0,
          output: output === 0 ? 0 : Math.round((usage.output * wanted(one)) / output),
          firstTokenAt: usage.firstTokenAt,
        }
    },
  }
}
