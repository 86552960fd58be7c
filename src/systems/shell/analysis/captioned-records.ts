/** The records that a caption can tell of, and what they say about the state at an instant. */

import type { EntityId, LessonRecord, Trace } from '../../../analysis/api.ts'
import { cached, pushTo, recordsOf } from '../../../analysis/api.ts'
import { Rule } from '../records.ts'
import { isOwnRecord } from './own-records.ts'
import { endNoticeOf, lineOf } from './work.ts'

const KINDS = [
  'commandBegun',
  'commandEnded',
  'taskBegun',
  'taskEnded',
  'textShown',
  'processDestroyed',
  'quorumReadBegun',
  'quorumReadEnded',
  'hintFailed',
  'changeProposed',
  'voted',
  'decided',
  'replicaStored',
  'workspaceOpened',
  'migrationBegun',
  'migrationEnded',
  'guestFrozen',
  'guestThawed',
  'printBegun',
  'groupAddressed',
  'crash',
  'reboot',
  'replicaCaughtUp',
  'cableCut',
  'cableHealed',
  'isolated',
  'isolationEnded',
] as const
export type Captioned<K extends (typeof KINDS)[number] = (typeof KINDS)[number]> = LessonRecord<K>

export const ownRecordsOf = cached((trace: Trace) =>
  indexOf(trace).records.filter((each) => isOwnRecord(trace, each)),
)

export const indexOf = cached((trace: Trace) => {
  // An empty line, such as the one that opens a sandbox, is nothing to tell of.
  const records = recordsOf(trace, KINDS).filter((each) =>
    each.type === 'textShown'
      ? endNoticeOf(trace, each)
      : !('command' in each) || lineOf(trace, each.command).trim() !== '',
  )
  const byEntity = new Map<EntityId, Captioned[]>()
  for (const record of records) pushTo(byEntity, record.entity, record)
  const only = <K extends Captioned['type']>(...types: K[]): Captioned<K>[] =>
    records.filter(({ type }) => types.includes(type as K)) as Captioned<K>[]
  return {
    records,
    byEntity,
    // The commands that were running on a workstation when it multicast a KILL.
    kills: new Set(
      trace.notes?.work.decisions
        .filter(({ rule }) => rule === Rule.kill)
        .map(
          ({ host, at }) =>
            only('commandBegun').findLast(
              (each) => each.host === trace.nameOf(host) && each.index <= at,
            )?.command,
        ),
    ),
    stored: only('replicaStored'),
    power: only('crash', 'reboot'),
    cuts: only('cableCut', 'cableHealed', 'isolated', 'isolationEnded'),
  }
})

export function downAt(trace: Trace, prefix: number): string[] {
  const states = indexOf(trace).power.filter(({ index }) => index < prefix)
  const last = new Map(states.map(({ host, type }) => [host, type]))
  return [...last].filter(([, type]) => type === 'crash').map(([host]) => host)
}

export const hasCrashed = (trace: Trace, machine: string, since: number, prefix: number): boolean =>
  indexOf(trace).power.some(
    ({ host, index }) => host === machine && since < index && index < prefix,
  )

/** Whether none of these has happened to the record's process since, and its machine has not crashed. */
export function lasts(trace: Trace, record: Captioned, prefix: number, ...ends: string[]): boolean {
  const { byEntity } = indexOf(trace)
  const isSince = ({ index }: Captioned): boolean => record.index < index && index < prefix
  return (
    !byEntity
      .get(record.entity)
      ?.some((each) => isSince(each) && [...ends, 'processDestroyed'].includes(each.type)) &&
    !hasCrashed(trace, record.host, record.index, prefix)
  )
}
