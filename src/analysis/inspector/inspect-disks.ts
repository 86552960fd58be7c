/** Inspector content for disks and for blocks that a program has named. */

import { BLOCK_STATES, Field } from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { BLOCK_WORDS } from '../wording/describe-change.ts'
import { blockLabel, contentWords } from '../wording/describe-disk.ts'
import { capital, entityTitle } from '../wording/names.ts'
import { count, moment } from '../wording/numbers.ts'
import { provenanceLabel } from '../wording/provenance.ts'
import {
  type Badge,
  enumValue,
  type Fact,
  type Look,
  nothing,
  sinceLastChange,
} from './inspection.ts'

export const lookDisk: Look = (at, entity) => {
  const { trace, prefix } = at
  const disk = at.setup.hosts.flatMap(({ disks = [] }) => disks).find((d) => d.entity === entity)
  const waiting = trace.value(entity, Field.diskQueue, prefix) ?? 0
  const state = enumValue(at, entity, Field.diskState) || 'idle'
  const lost = trace.value(entity, Field.diskHealth, prefix) === 1
  const badge: Badge | null = lost
    ? { word: 'lost', tone: 'loss' }
    : state === 'off'
      ? { word: 'down', tone: 'loss' }
      : null
  return {
    ...nothing,
    title: capital(entityTitle(trace, entity), trace),
    badge,
    facts: [
      { term: 'state', value: state, ...sinceLastChange(at, entity, Field.diskState) },
      {
        term: 'queue',
        value: count(waiting, 'request'),
        ...sinceLastChange(at, entity, Field.diskQueue),
      },
      ...(disk
        ? [
            { term: 'kind', value: disk.label },
            { term: 'blocks', value: `${disk.blocks}, each of ${disk.blockBytes} bytes` },
          ]
        : []),
    ],
    note: disk ? `Timing model: ${disk.source} (${provenanceLabel(disk.tag)}).` : null,
  }
}

export const lookBlock: Look = (at, entity) => {
  const { trace, prefix } = at
  const state = BLOCK_STATES[trace.value(entity, Field.blockState, prefix) ?? 0] ?? 'good'
  const words = contentWords(trace, entity, prefix)
  const named = trace.recordsOf(entity, 0, prefix).find((i) => trace.kind(i) === Kind.blockNamed)
  const facts: Fact[] = [
    {
      term: 'holds',
      value: state === 'good' ? (words ?? 'unlabelled data') : 'unreadable',
      ...sinceLastChange(at, entity, Field.blockContent),
    },
    {
      term: 'state',
      value: (BLOCK_WORDS[state] ?? state).replaceAll('**', ''),
      ...sinceLastChange(at, entity, Field.blockState),
    },
    { term: 'on', value: entityTitle(trace, trace.parentOf(entity)) },
  ]
  if (named !== undefined) {
    facts.push({ term: 'block', value: String(trace.field(named, 'blockNamed', 'block')) })
    facts.push({ term: 'labelled at', value: moment(trace.time(named)) })
  }
  return {
    ...nothing,
    title: capital(blockLabel(trace, entity, prefix) ?? entityTitle(trace, entity), trace),
    badge: state === 'good' ? null : { word: state, tone: 'loss' },
    facts,
  }
}
