import type { Checker, Emission, FoldContext, KnownLimit } from '../../../trace/fold.ts'
import { Kind } from '../../../trace/kinds.ts'
import { checkPerInstance, programOf } from '../../../trace/per-instance.ts'
import type { EntityId } from '../../../trace/record.ts'
import { diskDamage, report } from '../../files/checks/limits.ts'
import { FOUND_STATES } from '../records.ts'

/** Whether the disk of the service that a record names has lost data. */
function serviceDamage(context: FoldContext): (at: Emission) => KnownLimit | null {
  const damage = diskDamage(context, [Kind.blockDecayed, Kind.diskReplaced])
  return ({ entity, b }) =>
    damage(
      String(
        programOf(context, entity)?.args[
          context.stringOf(b).replace(/:.*/, '').replace('whole-file', 'wholeFile')
        ],
      ),
    )
}

const sameContents: Checker = {
  id: 'services-agree',
  label: 'all services return the same bytes',
  says: 'Every service returns the bytes that were installed.',
  start(context, verdict) {
    const installed = new Map<number, number>()
    const damage = serviceDamage(context)
    context.observe([Kind.sampleInstalled], ({ a, b }) => installed.set(b, a))
    context.observe([Kind.sampleRead], (at) => {
      if (!installed.has(at.b)) return
      verdict.exercised()
      if (installed.get(at.b) !== at.a)
        report(verdict, damage(at), `${context.stringOf(at.b)} returned the wrong bytes.`, at.index)
    })
    return {}
  },
}

const atomicClose: Checker = {
  id: 'atomic-close',
  label: 'whole files are old or new',
  says: 'A service that transfers whole files never holds a half-written one.',
  start(context, verdict) {
    const damage = serviceDamage(context)
    context.observe([Kind.sampleFound], (at) => {
      const path = context.stringOf(at.b)
      if (path.startsWith('pages')) return
      verdict.exercised()
      if (FOUND_STATES[at.a] === 'mixed')
        report(verdict, damage(at), `${path} is neither the old file nor the new one.`, at.index)
    })
    return {}
  },
}

const cachedOpen: Checker = {
  id: 'cached-open-is-local',
  label: 'a cached file moves no data',
  says: 'Reading an unchanged file again from the whole-file service transfers no data.',
  start(context, verdict) {
    const reads = new Map<number, number>()
    const moved = new Map<EntityId, number>()
    const damage = serviceDamage(context)
    context.observe([Kind.sampleInstalled], ({ b }) => reads.set(b, 0))
    context.observe([Kind.sampleOpening], ({ entity }) => moved.set(entity, 0))
    context.observe([Kind.fileServerCalled], ({ entity, b }) =>
      moved.set(entity, (moved.get(entity) ?? 0) + b),
    )
    context.observe([Kind.sampleRead], (at) => {
      const [earlier, path] = [reads.get(at.b), context.stringOf(at.b)]
      if (earlier === undefined || !path.startsWith('whole-file')) return
      reads.set(at.b, earlier + 1)
      if (earlier === 0) return
      verdict.exercised()
      if (moved.get(at.entity))
        report(verdict, damage(at), `${path} was transferred again.`, at.index)
    })
    return {}
  },
}

export const checkers: readonly Checker[] = [sameContents, atomicClose, cachedOpen].map((each) =>
  checkPerInstance({ 'sample-owner': 'group', 'sample-client': 'group' }, each),
)
