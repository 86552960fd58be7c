import { livenessCheck } from '../../../checks/liveness.ts'
import type { Checker } from '../../../trace/fold.ts'
import { Kind } from '../../../trace/kinds.ts'
import { OpenResult } from '../records.ts'

export const lookupsFinish: Checker = livenessCheck({
  id: 'lookups-finish',
  label: 'every open succeeds or fails',
  says: 'Every open by a surviving client succeeds or reports an error.',
  deadlineMs: 5000,
  track(context, operations) {
    context.observe([Kind.nameSought], (at) =>
      operations.begin([at.entity, at.a], at, { what: `the open of name ${at.a}` }),
    )
    context.observe([Kind.nameOpened], ({ entity, a, b }) => {
      if (b !== OpenResult.hintFailed) operations.finish([entity, a])
    })
  },
})
