import type { Checker } from '../../../simulation/checks/api.ts'

/** Counts copies, because an injected duplicate may find a buffer when the original does not. */
export const lostIsUnheard: Checker = {
  id: 'lost-is-unheard',
  label: 'lost frames reach no kernel',
  says: 'A frame that found no free buffer never reaches the kernel of that machine.',
  start(context, verdict) {
    const lost = new Set<string>()
    /** Copies in the machine's buffers that its kernel has not taken up. */
    const buffered = new Map<string, number>()
    context.on('overrun', ({ entity, receiver }) => {
      verdict.exercised()
      lost.add(`${entity} ${receiver}`)
    })
    context.on('accepted', ({ entity, receiver }) => {
      const here = `${entity} ${receiver}`
      buffered.set(here, (buffered.get(here) ?? 0) + 1)
    })
    context.on('packetIn', ({ entity, receiver, index }) => {
      const here = `${entity} ${receiver}`
      const copies = buffered.get(here) ?? 0
      if (copies > 1) buffered.set(here, copies - 1)
      else buffered.delete(here)
      if (copies > 0 || !lost.has(here)) return
      verdict.broken(
        `${context.nameOf(receiver)} processed ${context.nameOf(entity)}, which it had lost.`,
        index,
      )
    })
  },
}
