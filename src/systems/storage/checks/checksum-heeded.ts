import type { Checker } from '../../../simulation/checks/api.ts'
import { watchStablePages } from './stable-pages.ts'

export const checksumHeeded: Checker = {
  id: 'checksum-heeded',
  label: 'no corrupt block is returned',
  says: 'StableGet never returns bytes whose checksum is wrong.',
  start(context, verdict) {
    watchStablePages(context, {
      got: (page, content, index) => {
        if (content === null) return
        verdict.exercised()
        const from = page.lastAccessed
        if (!from) return
        if (from.state !== 'good' || from.content !== content)
          verdict.broken(
            `StableGet returned bytes of ${page.name} from a ${from.state} copy.`,
            index,
          )
      },
    })
  },
}
