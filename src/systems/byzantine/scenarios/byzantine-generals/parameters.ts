import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('algorithm', 'Algorithm', {
    description:
      'A traitor can alter an oral message undetected, but cannot forge a loyal general’s signature.',
    values: { om: 'oral messages, OM(m)', sm: 'signed messages, SM(m)' },
    default: 'om',
    fix: 'sm',
  }),
  numberParameter('n', 'Generals, n', [3, 4, 10], {
    description: 'The group has this many generals, including the commander.',
  }),
  numberParameter('m', 'Traitors to tolerate, m', [0, 1, 3], {
    description: 'The algorithm runs for m + 1 rounds in order to tolerate this many traitors.',
  }),
  choiceParameter('commander', 'Commander', {
    description:
      'A loyal commander sends every lieutenant the same order, whereas a traitor follows the traitors’ strategy.',
    values: { loyal: 'loyal', traitor: 'traitor' },
  }),
  numberParameter('traitors', 'Traitorous lieutenants', [0, 1, 9], {
    description: 'This many of the lieutenants are traitors.',
  }),
  choiceParameter('traitorsAt', 'Which lieutenants are traitors', {
    description: 'The traitors are the lieutenants with the highest numbers, or with the lowest.',
    values: { last: 'the last ones', first: 'the first ones' },
  }),
  choiceParameter('tie', 'Rule for ties', {
    description:
      'With oral messages, a lieutenant follows this rule if it has as many votes for ATTACK as for RETREAT.',
    values: { retreat: 'retreat', attack: 'attack', commander: 'obey the commander' },
  }),
  choiceParameter('strategy', 'Traitors’ strategy', {
    description: 'The strategy decides what a traitor sends in place of the correct order.',
    values: {
      split: 'lie to every second general',
      silent: 'send nothing',
      random: 'send random orders',
      conspiring: 'conspire and share keys',
      late: 'reveal a second order late',
    },
  }),
  choiceParameter('order', 'Order', {
    description: 'A loyal commander gives this order to every lieutenant.',
    values: { attack: 'attack', retreat: 'retreat' },
  }),
]
