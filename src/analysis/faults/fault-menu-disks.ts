/** The interventions available for disks and blocks. */
import { isByHand } from '../../simulation/trace/calls.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { BLOCK_STATES, Field } from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import type { EntityId } from '../../simulation/trace/record.ts'
import { blockLabel } from '../wording/describe-disk.ts'
import { capital, entityTitle, hostName } from '../wording/names.ts'
import type { FaultChoice, FaultMenu, Place } from './fault-menu.ts'

/** Returns the menu of a disk or a block. A block's menu ends with the choices for its disk. */
export function diskMenu(place: Place, entity: EntityId): FaultMenu {
  const { trace, prefix } = place
  if (trace.typeOf(entity) === EntityType.disk)
    return {
      title: capital(entityTitle(trace, entity), trace),
      choices: diskChoices(place, entity),
    }
  const title = blockLabel(trace, entity, prefix) ?? entityTitle(trace, entity)
  const disk = trace.parentOf(entity)
  return {
    title: `${capital(title)} on ${entityTitle(trace, disk)}`,
    choices: [decay(place, entity), ...diskChoices(place, disk)],
  }
}

/** The blocks that a program has given a name, such as the two copies of an account. */
export const namedBlocks = ({ trace, setup }: Pick<Place, 'trace' | 'setup'>): EntityId[] =>
  setup.hosts
    .flatMap(({ disks = [] }) => disks.flatMap(({ entity }) => trace.childrenOf(entity)))
    .filter((block) => trace.recordsOf(block).some((i) => trace.kind(i) === Kind.blockNamed))

function decay({ trace, prefix, time }: Place, block: EntityId): FaultChoice {
  const state = BLOCK_STATES[trace.value(block, Field.blockState, prefix) ?? 0]
  const named = trace.recordsOf(block).find((i) => trace.kind(i) === Kind.blockNamed)
  return {
    label: 'Let this block decay',
    vain: state === 'good' ? null : 'it is already unreadable',
    intervention: {
      time,
      action: 'decay',
      target: trace.nameOf(trace.parentOf(block)),
      amount: named === undefined ? 0 : trace.field(named, 'blockNamed', 'block'),
    },
  }
}

function diskChoices({ trace, prefix, time, setup }: Place, disk: EntityId): FaultChoice[] {
  const lost = trace.value(disk, Field.diskHealth, prefix) === 1
  const target = trace.nameOf(disk)
  const byHand = isByHand(setup.parameters ?? {})
  // By hand, the user may still ask for a write.
  const writesNoMore =
    !byHand &&
    trace.isWhole &&
    !trace
      .recordsOf(disk, prefix)
      .some(
        (i) => trace.kind(i) === Kind.diskOpen && trace.field(i, 'diskOpen', 'access') === 'write',
      )
  // A running clock passes the dangerous part of a write too quickly for a click.
  const crash: FaultChoice = {
    label: `Crash ${hostName(trace, disk)} in the middle of its next write`,
    vain: lost ? 'it has failed' : null,
    intervention: { time, action: 'interrupt', target },
  }
  return [
    ...(byHand ? [crash] : []),
    {
      label: 'Tear its next write, without a crash',
      vain: lost ? 'it has failed' : writesNoMore ? 'it writes nothing after this moment' : null,
      intervention: { time, action: 'tear', target },
    },
    {
      label: 'Fail the whole disk',
      vain: lost ? 'it has failed' : null,
      intervention: { time, action: 'wreck', target },
    },
    {
      label: 'Replace it with an empty disk',
      vain: null,
      intervention: { time, action: 'replace', target },
    },
  ]
}
