import {
  breaks,
  type Effect,
  falls,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'randomTimeouts',
    'off',
    [breaks('one_leader')],
    'All timers run out together, so every server votes for itself, and nobody gets a majority. The same happens in every term.',
  ),
  whenSet(
    'randomTimeouts',
    'on',
    [rises('leadersElected')],
    'One timer runs out well before the others, so that server collects the votes before it has a rival.',
  ),
  whenSet(
    'saved',
    'term',
    [breaks('election_safety')],
    'The restarted server has forgotten its vote, and votes again in the same term, so two candidates each get a majority.',
  ),
  whenSet(
    'saved',
    'both',
    [falls('firstTermLeaders')],
    'The restarted server finds its term and its vote on its disk, and refuses the second candidate.',
  ),
  whenChanged(
    'saved',
    [stays('firstTermLeaders'), { never: { kind: 'reboot' } }],
    'A server reads its disk only when it restarts, and no server restarts in this run.',
  ),
]
