import { type EntityId, livenessCheck } from '../../../simulation/checks/api.ts'

export const fileRequestsFinish = livenessCheck({
  id: 'file-requests-finish',
  label: 'every file request finishes',
  says: 'Every read, write, open and store of a surviving client completes or reports an error.',
  deadlineMs: 30_000,
  track(context, operations) {
    const names = {
      readBegun: 'a read',
      writeBegun: 'a write',
      fileOpening: 'an open',
      fileSaving: 'a store',
    }
    const showsError = new Set<EntityId>()
    context.on(['readBegun', 'writeBegun', 'fileOpening', 'fileSaving'], (at) =>
      operations.begin([at.entity], at, { what: names[at.type] }),
    )
    context.on(['readDone', 'writeDone', 'fileOpened', 'fileSaved', 'note'], ({ entity }) =>
      operations.finish([entity]),
    )
    // file-saver shows errors in a variable, where a repeated error leaves no record.
    context.on('change:text', ({ entity }) => {
      showsError.add(context.parentOf(entity))
      operations.finish([context.parentOf(entity)])
    })
    context.on('sendClose', ({ entity }) => {
      if (showsError.has(context.parentOf(entity))) operations.finish([context.parentOf(entity)])
    })
  },
})
