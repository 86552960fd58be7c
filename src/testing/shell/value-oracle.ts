/** What the file servers really hold, and what frames really carry. It uses none of the code that describes or draws a run. */
import { ReplicaSite } from '../../systems/shell/model/files/replica-site.ts'
import { wholeSystem } from '../../systems/shell/scenarios/whole-system/document.ts'
import { trial } from '../runs/trial.ts'

/** Runs a session, and copies each entry as a server puts it into its table of files. */
function watchedTrial(inputs) {
  const entries = []
  const { apply } = ReplicaSite.prototype
  ReplicaSite.prototype.apply = function* (writes) {
    for (const entry of writes) {
      if (this.isNewer(entry)) entries.push({ ...entry, host: this.options.name })
      yield* apply.call(this, [entry])
    }
  }
  try {
    return { run: trial(wholeSystem, inputs), entries }
  } finally {
    ReplicaSite.prototype.apply = apply
  }
}

export function watchedSession(inputs) {
  const { run, entries } = watchedTrial(inputs)
  const { trace } = run
  const changes = []
  for (let at = 0; at < trace.length; at++) {
    const record = trace.read(at)
    if (!['replicaStored', 'diskLost', 'textReceived'].includes(record.type)) continue
    const [host] = trace.nameOf(record.entity).split(/[./]/)
    const next = entries.findIndex((each) => each.host === host)
    const [entry] = record.type === 'replicaStored' ? entries.splice(next, 1) : []
    if (entry && entry.version !== Math.abs(record.version))
      throw new Error(`Record ${at} is not about the entry that ${host} has stored.`)
    changes.push({ ...record, at, host, entry })
  }

  /** The entry that a server holds just after a record, by the file's name. A lost disk holds none. */
  const heldAt = (server: string, name: string, record: number) =>
    changes.findLast(
      ({ at, host, type, entry }) =>
        at <= record &&
        host === server &&
        (type === 'diskLost' || entry?.path.endsWith(`/${name}`)),
    )?.entry

  /** The bytes of the packet that is sent at a record, as text. */
  const bytesAt = (record: number): string =>
    String.fromCharCode(...trace.bytes(trace.read(record).contents).data)

  /** The same for every packet of that packet's exchange. */
  const bytesOfExchange = (record: number): string =>
    trace
      .childrenOf(trace.parentOf(trace.entity(record)))
      .flatMap((frame) => trace.recordsOf(frame))
      .filter((at) => trace.read(at).type === 'packetOut')
      .map(bytesAt)
      .join()

  return { run, changes, heldAt, bytesAt, bytesOfExchange }
}

/** The short files in a packet's bytes, each as `name = contents`. */
export const filesInBytes = (bytes: string): string[] =>
  [...bytes.matchAll(/"path":"[^"]*\/([^"/]+)"[^{}]*?"data":"([^"\\]{1,12})\\n"/g)].map(
    ([, name, contents]) => `${name} = ${contents}`,
  )
