/** Invariants of the replicated file service. */

import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { FileHistory } from './file-history.ts'

export const readsSeeCommits: Checker = {
  id: 'reads-see-commits',
  label: 'no committed write is lost',
  says: 'A read returns a committed version, no older than the latest one when the read began.',
  start(context, verdict) {
    const history = new FileHistory(context)
    const floors = new Map<EntityId, number>()
    context.on('quorumReadBegun', ({ entity, path }) =>
      floors.set(entity, history.version(entity, path) ?? 0),
    )
    context.on('quorumReadEnded', ({ entity, version, path, index }) => {
      const latest = history.version(entity, path) ?? 1
      verdict.exercised()
      if (version < (floors.get(entity) ?? 0) || version > latest)
        history.report(
          verdict,
          entity,
          path,
          `${context.nameOf(entity)} read version ${version} of ${path}, but version ${latest} is committed.`,
          index,
        )
      floors.delete(entity)
    })
  },
}

export const commitsAreSerial: Checker = {
  id: 'commits-are-serial',
  label: 'transactions are serializable',
  says: 'When a transaction commits, every file that it read still has the version that it read.',
  start(context, verdict) {
    const history: FileHistory = new FileHistory(
      context,
      ({ client, reads }, { entity, index }) => {
        verdict.exercised()
        for (const [path, version] of reads)
          if (version !== (history.version(client, path) ?? version))
            history.report(
              verdict,
              client,
              path,
              `${context.localName(entity)} committed although ${path} changed after it read version ${version}.`,
              index,
            )
      },
    )
  },
}
