import {
  before,
  breaks,
  differs,
  type Effect,
  falls,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'participant',
    'impatient',
    [breaks('one-decision')],
    'A participant gives up waiting and aborts, although C has committed. Deciding alone frees the lock, but breaks atomicity.',
  ),
  whenSet(
    'participant',
    'impatient',
    [breaks('no-unilateral-abort')],
    'A participant that has voted YES gives up waiting and aborts. That frees its lock, but it cannot know whether C has committed.',
  ),
  whenSet(
    'participant',
    'patient',
    [rises('inDoubtMs'), before(is('participant', 'impatient'))],
    'A participant that has voted YES may not decide alone. It keeps its lock until C can answer.',
  ),
  whenSet(
    'participant',
    'patient',
    [rises('inDoubtMs'), is('crashPoint', 'after-one-decision')],
    'One participant knows the decision, but the others ask only C, and so must wait for it.',
  ),
  whenSet(
    'participant',
    'cooperative',
    [
      metricIs('inDoubtMs', '<', 2000),
      differs('recoveryMessages'),
      is('crashPoint', 'after-one-decision'),
    ],
    'One participant has heard the decision, so the others learn it from that one while C is away.',
  ),
  whenSet(
    'participant',
    'cooperative',
    [rises('recoveryMessages'), metricIs('inDoubtMs', '>', 2000)],
    'The participants ask each other, but none has heard the decision. Their votes do not reveal what C has logged, so all still wait for C.',
  ),
  whenSet(
    'crashPoint',
    'never',
    [falls('inDoubtMs')],
    'C stays reachable, so a participant is in doubt only from its vote until the decision arrives.',
  ),
  whenSet(
    'crashPoint',
    'after-force',
    [
      differs('decisionState'),
      metricIs('decisionState', '=', 'committed'),
      isNot('participant', 'impatient'),
    ],
    'C has logged COMMIT before it fails, so the transaction is committed. No participant has heard that, and all must wait for C.',
  ),
  whenSet(
    'crashPoint',
    'after-one-decision',
    [falls('inDoubtMs'), is('participant', 'cooperative'), before(isNot('crashPoint', 'never'))],
    'C has told one participant before it fails, so the others can learn the decision from that one.',
  ),
  whenSet(
    'crashPoint',
    'after-one-decision',
    [differs('decisionState'), is('participant', 'patient')],
    'C has logged COMMIT, and told one participant. The others ask only C, so they keep their locks until it returns.',
  ),
  whenSet(
    'crashPoint',
    ['first-vote', 'after-votes'],
    [differs('decisionState'), metricIs('decisionState', '=', 'aborted'), is('fault', 'crash')],
    'C crashes before it has logged COMMIT. After its restart it finds no decision, and so answers ABORTED.',
  ),
  whenSet(
    'fault',
    'partition',
    [differs('decisionState'), metricIs('decisionState', '=', 'committed')],
    'C keeps running behind the partition, and commits. The participants cannot tell that from a crash, and stay in doubt until they can reach C.',
  ),
  whenSet(
    'fault',
    'crash',
    [differs('decisionState'), metricIs('decisionState', '=', 'aborted')],
    'The crash erases the votes before C has logged COMMIT. After its restart it finds no decision, and so answers ABORTED.',
  ),
  whenChanged(
    'fanOut',
    [stays('inDoubtMs'), metricIs('inDoubtMs', '>', 500)],
    'The participants spend almost all of their time in doubt waiting for C, so the way in which it has called them hardly matters.',
  ),
  whenChanged(
    'fanOut',
    [differs('inDoubtMs'), is('crashPoint', 'never')],
    'The first voter is in doubt until all have voted and C’s decision arrives. Participants that are asked in parallel prepare at the same time. If they are asked in turn, their times add up.',
  ),
]
