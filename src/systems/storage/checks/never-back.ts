import type { Checker } from '../../../simulation/checks/api.ts'
import { bothCopiesLost, type StablePage, watchStablePages } from './stable-pages.ts'

export const neverBack: Checker = {
  id: 'never-back',
  label: 'Durability: a new value never reverts',
  says: 'Once a value has been read, or its write acknowledged, no older value is read.',
  start(context, verdict) {
    /** Index of the latest write that was read or acknowledged. */
    const known = new Map<StablePage, number>()
    watchStablePages(context, {
      got: (page, content, index) => {
        if (content === null) {
          if (page.isUnrecoverable) verdict.assumptionFailed(bothCopiesLost(page))
          return
        }
        const place = page.puts.lastIndexOf(content)
        const least = Math.max(known.get(page) ?? 0, page.done)
        if (least > 0) verdict.exercised()
        if (place >= 0 && place < least)
          verdict.broken(
            `${page.name} has reverted: put ${place} is read after put ${least}.`,
            index,
          )
        known.set(page, Math.max(least, place))
      },
    })
  },
}
