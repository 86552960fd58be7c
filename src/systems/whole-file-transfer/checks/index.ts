import type {
  Checker,
  EntityId,
  FoldContext,
  KnownLimit,
  RecordOf,
} from '../../../simulation/checks/api.ts'
import { checkPerInstance, programOf } from '../../../simulation/checks/api.ts'
import { volumeDamage } from '../../andrew/checks/volume-damage.ts'
import { report } from '../../files/checks/limits.ts'

/** Whether the disk of the service that a record names has lost that file. */
function serviceDamage(
  context: FoldContext,
): (at: RecordOf<'sampleRead' | 'sampleFound'>) => KnownLimit | null {
  const damage = volumeDamage(context)
  return ({ entity, path }) => {
    const [service = '', file = ''] = path.split(':')
    const server = programOf(context, entity)?.args[service.replace('whole-file', 'wholeFile')]
    return damage(String(server), file)
  }
}

const sameContents: Checker = {
  id: 'services-agree',
  label: 'reads return the installed bytes',
  says: 'Every service returns the bytes that were installed.',
  start(context, verdict) {
    const installed = new Map<string, number>()
    const damage = serviceDamage(context)
    context.on('sampleInstalled', ({ digest, path }) => installed.set(path, digest))
    context.on('sampleRead', (at) => {
      if (!installed.has(at.path)) return
      verdict.exercised()
      if (installed.get(at.path) !== at.digest)
        report(verdict, damage(at), `${at.path} returned the wrong bytes.`, at.index)
    })
  },
}

const atomicClose: Checker = {
  id: 'atomic-close',
  label: 'whole-file transfer never half writes a file',
  says: 'A service that transfers whole files never holds a half-written one.',
  start(context, verdict) {
    const damage = serviceDamage(context)
    context.on('sampleFound', (at) => {
      const path = at.path
      if (path.startsWith('pages')) return
      verdict.exercised()
      if (at.state === 'mixed')
        report(verdict, damage(at), `${path} is neither the old file nor the new one.`, at.index)
    })
  },
}

const cachedOpen: Checker = {
  id: 'cached-open-is-local',
  label: 'a cached file moves no data',
  says: 'Reading an unchanged file again from the whole-file service transfers no data.',
  start(context, verdict) {
    const reads = new Map<string, number>()
    const moved = new Map<EntityId, number>()
    const damage = serviceDamage(context)
    context.on('sampleInstalled', ({ path }) => reads.set(path, 0))
    context.on('sampleOpening', ({ entity }) => moved.set(entity, 0))
    context.on('fileServerCalled', ({ entity, bytes }) =>
      moved.set(entity, (moved.get(entity) ?? 0) + bytes),
    )
    context.on('sampleRead', (at) => {
      const [earlier, path] = [reads.get(at.path), at.path]
      if (earlier === undefined || !path.startsWith('whole-file')) return
      reads.set(at.path, earlier + 1)
      if (earlier === 0) return
      verdict.exercised()
      if (moved.get(at.entity))
        report(verdict, damage(at), `${path} was transferred again.`, at.index)
    })
  },
}

export const checkers: readonly Checker[] = [sameContents, atomicClose, cachedOpen].map((each) =>
  checkPerInstance({ 'sample-owner': 'group', 'sample-client': 'group' }, each),
)
