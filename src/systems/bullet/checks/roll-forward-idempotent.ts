import type { Checker, KnownLimit } from '../../../simulation/checks/api.ts'
import { watchNameBlocks } from './directory-blocks.ts'
import { holdsName, watchDiskDamage } from './storage-limits.ts'

const numberIn = (blockName: string): number => Number(blockName.replace('name ', ''))

export const rollForwardIdempotent: Checker = {
  id: 'roll-forward-idempotent',
  label: 'redo is idempotent',
  says: 'Applying an intention gives the same blocks, however often and on whichever server.',
  start(context, verdict) {
    const diskDamage = watchDiskDamage(context, 'present')
    const blocksOf = watchNameBlocks(context)
    /** By update, what the blocks were after it, preferably on an undamaged disk. */
    const after = new Map<
      string,
      { blocks: ReadonlyMap<string, number>; damage: ReadonlyMap<string, KnownLimit | null> }
    >()
    /** The changes of each update, by server and update number. */
    const intended = new Map<string, string>()
    let last = ''
    context.on('intentionKept', ({ entity, updates }) => {
      last = `${context.parentOf(entity)} ${updates}`
      intended.set(last, '')
    })
    context.on('nameLinked', ({ entry, version }) => {
      intended.set(last, `${intended.get(last)} ${entry}:${version}`)
    })
    context.on('rolledForward', ({ entity, updates, index }) => {
      const now = new Map(blocksOf(context.parentOf(entity)))
      // On the two sides of a partition two updates have one number.
      const update = `${updates}${intended.get(`${context.parentOf(entity)} ${updates}`) ?? ''}`
      const before = after.get(update)
      const damage = new Map(
        [...now.keys()].map((name) => [name, diskDamage(entity, holdsName(numberIn(name)))]),
      )
      if (!before || ![...damage.values()].some(Boolean)) after.set(update, { blocks: now, damage })
      if (!before) return
      verdict.exercised()
      for (const [name, hash] of now) {
        if (!before.blocks.has(name) || before.blocks.get(name) === hash) continue
        const limit = damage.get(name) ?? before.damage.get(name)
        if (limit) verdict.assumptionFailed(limit)
        else
          verdict.broken(
            `Applying update ${updates} at ${context.nameOf(entity)} gives the block of ${name} different contents than before.`,
            index,
          )
      }
    })
  },
}
