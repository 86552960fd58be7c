import type { Checker, KnownLimit } from '../../../simulation/checks/api.ts'
import { bothCopiesLost, type StablePage, watchStablePages } from './stable-pages.ts'

export const pairEqual: Checker = {
  id: 'pair-equal',
  label: 'both copies are good and equal after Cleanup',
  says: 'After Cleanup, both copies of each block are good and equal. Assumes two working disks and one good copy.',
  start(context, verdict) {
    watchStablePages(context, {
      cleaned: (pages, index) => {
        for (const page of pages) {
          const limit = limitOf(page)
          if (limit) verdict.assumptionFailed(limit)
          // Damage after Cleanup has read the block is left to the next Cleanup.
          if (limit || page.copies.some(({ unseen }) => unseen)) continue
          verdict.exercised()
          const [first, second] = page.copies
          const bad = page.copies.findIndex(({ state }) => state !== 'good')
          if (bad >= 0)
            verdict.broken(
              `After Cleanup copy ${bad + 1} of ${page.name} is ${page.copies[bad]?.state}.`,
              index,
            )
          else if (first?.content !== second?.content)
            verdict.broken(`After Cleanup the copies of ${page.name} differ.`, index)
        }
      },
    })
  },
}

function limitOf(page: StablePage): KnownLimit | null {
  if (page.isUnrecoverable) return bothCopiesLost(page)
  const lost = page.copies.find(({ state }) => state === 'lost')
  if (!lost) return null
  return { limit: 'disk-lost', says: `${lost.disk} has failed, so ${page.name} has only one copy.` }
}
