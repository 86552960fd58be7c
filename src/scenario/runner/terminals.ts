/** Collects the text on each shell's terminal. */
import type { FoldContext } from '../../simulation/trace/fold.ts'
import type { EntityId } from '../../simulation/trace/record.ts'
import { SCREEN_KINDS, SHELL_PROGRAM, screenText } from '../../simulation/trace/terminal.ts'

export function watchTerminals(context: FoldContext): () => Record<string, string> | undefined {
  const screens = new Map<string, string>()
  const hostName = (entity: EntityId): string => context.nameOf(entity).split('.')[0] as string
  const shells = new Set<string>()
  context.on('processCreated', ({ entity, program }) => {
    if (program === SHELL_PROGRAM) shells.add(hostName(entity))
  })
  context.observe(SCREEN_KINDS, ({ kind, entity, b }) => {
    const host = hostName(entity)
    screens.set(host, (screens.get(host) ?? '') + screenText(kind, host, context.stringOf(b)))
  })
  return () =>
    shells.size > 0
      ? Object.fromEntries([...shells].map((host) => [host, screens.get(host) ?? '']))
      : undefined
}
