import {
  byHandParameter,
  choiceParameter,
  numberParameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Parameter } from '../../../../scenario/document/document.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('group', 'Access', {
    description: 'Whether only processes of the founder’s user may join.',
    values: { restricted: 'restricted to the founder’s user', open: 'unrestricted' },
  }),
  choiceParameter('place', 'Scope', {
    description: 'The members of a local group must all be on the founder’s host.',
    values: { global: 'global', local: 'local to the founder’s host' },
  }),
  choiceParameter('list', 'Founder’s member list', {
    description: 'Whether the founder keeps a list of the processes that report joining.',
    values: { no: 'off', yes: 'on' },
    default: 'yes',
  }),
  numberParameter('joinRate', 'Joins per second', [0, 0, 10], {
    description: 'How often the helper on C leaves and rejoins. At 0 it joins once.',
  }),
  numberParameter('numbers', 'Identifier space', [1, 16_000, 16_000], {
    description:
      'Number of possible group identifiers. With 1, two new groups always pick the same.',
  }),
  choiceParameter('users', 'Access check on join', {
    description: 'Whether the kernel checks the user of a process that joins a restricted group.',
    values: { checked: 'on', unchecked: 'off' },
    fix: 'checked',
  }),
  choiceParameter('ended', 'Terminated process', {
    description:
      'Keeping it in the table is faulty. To show the effect, that variant terminates C’s helper at 1.3 s.',
    values: { removed: 'leaves its groups', kept: 'stays in the table' },
    fix: 'removed',
  }),
  choiceParameter('sender', 'Message to the group', {
    description: 'Whether a process on D, which is not a member, sends the group one message.',
    values: { no: 'none', yes: 'one, from D' },
  }),
  choiceParameter('processes', 'Processes', {
    description:
      'The lesson’s processes get the group’s identifier from a founder. Those that you start know it already, and their machines never run out of receive buffers.',
    values: { lesson: 'the lesson’s', started: 'those that you start' },
  }),
  byHandParameter(),
]
