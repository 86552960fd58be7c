import type { FoldContext } from '../../../simulation/trace/fold.ts'

/** A context that sees only the first host running one of `programs`, or everything if none does. */
export function firstHost(context: FoldContext, ...programs: readonly string[]): FoldContext {
  const hostIn = (identity: string): string => identity.replace(/[./].*/, '')
  const first = Object.entries(context.setup.programs ?? {}).find(([, { program }]) =>
    programs.includes(program),
  )
  if (!first) return context
  const host = hostIn(first[0])
  return {
    ...context,
    observe: (kinds, fold) =>
      context.observe(kinds, (record) => {
        if (hostIn(context.nameOf(record.entity)) === host) fold(record)
      }),
  }
}
