import type { Checker } from '../../../simulation/checks/api.ts'
import { cachedOpens } from './cached-opens.ts'
import { CallbackTable } from './callback-table.ts'
import { fileName, report } from './limits.ts'

export const currentAtOpen: Checker = {
  id: 'current-at-open',
  label: 'no open is stale',
  says: 'An open returns the last acknowledged version of the file, or a later one.',
  start(context, verdict) {
    const table = new CallbackTable(context)
    cachedOpens(context, ({ process, file, version, newest, index, limit }) => {
      if (newest === 0) return
      verdict.exercised()
      if (version < newest)
        report(
          verdict,
          table.lost.get(table.key(process, file)) ?? limit,
          `${context.nameOf(process)} opened v${version} of ${fileName(file)}, although v${newest} had been saved.`,
          index,
        )
    })
  },
}
