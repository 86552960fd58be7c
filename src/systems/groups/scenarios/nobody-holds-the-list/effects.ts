import {
  type Effect,
  falls,
  rises,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'list',
    'yes',
    [rises('staleListEntries')],
    'Members report to the founder when they join, but a crash reports nothing. The list goes on naming members that are gone.',
  ),
  whenSet(
    'list',
    'no',
    [falls('staleListEntries')],
    'Each kernel lists only the members on its own host. A crash removes those members and their entries together, so no other machine is left with a stale entry.',
  ),
  whenSet(
    'sender',
    'yes',
    [rises('framesSent')],
    'D’s message is one multicast, however many members the group has. Each member that answers then sends a reply of its own.',
  ),
  whenSet(
    'sender',
    'no',
    [falls('framesSent')],
    'Nobody sends to the group, so its message and the replies never cross the cable.',
  ),
  whenRaised(
    'numbers',
    [falls('groupsPerId')],
    'With more identifiers to draw from, D picks one that is not in use, so it does not matter that its probe goes unheard.',
  ),
  whenLowered(
    'numbers',
    [rises('groupsPerId')],
    'D draws an identifier that is in use. The partition hides the members, and D takes their silence to mean that it is free.',
  ),
]
