import {
  breaks,
  differs,
  type Effect,
  follows,
  measured,
  repairs,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, is, isNot, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'algorithm',
    'sm',
    [measured('violatedConditionState'), repairs('interactive-consistency')],
    'A traitor cannot forge a loyal general’s signature, so a lieutenant rejects an altered order instead of counting it as a vote.',
  ),
  whenSet(
    'algorithm',
    'om',
    [breaks('interactive-consistency')],
    'A lieutenant cannot check what another was really told, so a lie counts as a vote. Oral messages need more than three generals for each traitor.',
  ),
  whenChanged(
    'algorithm',
    [differs('messagesSent')],
    'With oral messages, every order is relayed in every round. With signatures, a lieutenant relays a value only the first time that it sees it.',
  ),
  whenChanged(
    'n',
    [
      measured('messagesSent'),
      is('tie', 'commander'),
      is('commander', 'traitor'),
      is('algorithm', 'om'),
      is('m', 1),
      is('traitors', 0),
      metricIs('violatedConditionState', '=', 'agreement'),
    ],
    'The commander splits an even number of lieutenants in half, so every vote is a tie. Each then obeys its own order, however many generals there are.',
  ),
  whenLowered(
    'n',
    [breaks('interactive-consistency'), is('algorithm', 'om')],
    'Oral messages need more than three generals for each traitor. With fewer, the true votes no longer outweigh the lies.',
  ),
  whenRaised(
    'n',
    [repairs('interactive-consistency'), is('algorithm', 'om'), isNot('tie', 'commander')],
    'There are now enough loyal generals for the true votes to outweigh the lies.',
  ),
  whenChanged(
    'n',
    [follows('messagesSent'), atLeast('m', 1)],
    'Each lieutenant relays the order to all the others, so the messages grow much faster than the number of generals.',
  ),
  whenChanged(
    'n',
    [follows('messagesSent'), is('m', 0)],
    'With m = 0 nothing is relayed: the commander sends one message to each lieutenant.',
  ),
  whenRaised(
    'm',
    [repairs('interactive-consistency')],
    'The lieutenants relay what they have heard for more rounds, so a traitor can no longer leave the loyal ones with different votes.',
  ),
  whenLowered(
    'm',
    [breaks('interactive-consistency')],
    'There are now more traitors than rounds of relaying, so a lie in the last round goes unchecked.',
  ),
  whenRaised(
    'm',
    [breaks('interactive-consistency'), is('algorithm', 'om')],
    'OM(m) needs more than 3m generals. With fewer, the added round takes majorities in groups so small that one lie can tip them.',
  ),
  whenChanged(
    'm',
    [follows('messagesSent'), is('algorithm', 'om')],
    'Each traitor to be tolerated adds a round, in which every message is relayed to all who have not yet handled it.',
  ),
  whenSet(
    'commander',
    'traitor',
    [measured('violatedConditionState'), breaks('interactive-consistency')],
    'The commander gives different orders to different lieutenants. Counting the commander, there are now more traitors than these generals and rounds can tolerate.',
  ),
  whenSet(
    'commander',
    'loyal',
    [repairs('interactive-consistency')],
    'A loyal commander gives every lieutenant the same order, and there is one traitor fewer to tolerate.',
  ),
  whenRaised(
    'traitors',
    [measured('violatedConditionState'), breaks('interactive-consistency')],
    'There are now more traitors than these generals and rounds can tolerate, so the traitors can steer a loyal lieutenant to the wrong decision.',
  ),
  whenLowered(
    'traitors',
    [repairs('interactive-consistency')],
    'Fewer lieutenants are traitors, so in this run they can no longer steer a loyal lieutenant to the wrong decision.',
  ),
  whenRaised(
    'traitors',
    [metricIs('violatedConditionState', '=', 'neither')],
    'The two conditions concern only loyal lieutenants. They hold if the lies fail to mislead those, but also if too few are left to be misled.',
  ),
  whenChanged(
    'tie',
    [measured('violatedConditionState'), repairs('interactive-consistency'), is('n', 3)],
    'This rule gives the right decision in this run. But with three generals and oral messages, every rule fails in some other run.',
  ),
  whenChanged(
    'tie',
    [breaks('interactive-consistency')],
    'A loyal lieutenant has as many votes for ATTACK as for RETREAT, so the rule for ties decides. In this run it decides wrongly.',
  ),
  whenChanged(
    'order',
    [differs('violatedConditionState'), is('algorithm', 'om'), is('n', 3)],
    'The lie causes a tie, whatever the order is. A rule that always breaks ties the same way is right for only one of the two orders.',
  ),
  whenChanged(
    'traitorsAt',
    [stays('violatedConditionState')],
    'All lieutenants follow the same rules, so they have only exchanged their parts.',
  ),
]
