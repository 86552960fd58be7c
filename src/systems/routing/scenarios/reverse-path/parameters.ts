import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('algorithm', 'Algorithm', {
    description: 'The algorithm decides on which lines a gateway forwards a broadcast packet.',
    values: {
      basic: 'reverse path forwarding',
      extended: 'extended reverse path forwarding',
      flood: 'flooding, up to 5 hops',
      separate: 'one packet per destination',
    },
    fix: 'basic',
  }),
  choiceParameter('topology', 'Topology', {
    description:
      'More lines between the gateways make more cycles in which a broadcast can be duplicated.',
    values: {
      mesh: 'mesh, 12 lines',
      tree: 'tree, 7 lines',
      ring: 'ring, 8 lines',
      dense: 'dense, 15 lines',
    },
  }),
  numberParameter('lineKbps', 'Line speed', [4.8, 56, 56], {
    description: 'Every line between two gateways carries data at this rate.',
    unit: 'kb/s',
    step: 0.1,
  }),
  choiceParameter('updates', 'Routing updates', {
    description:
      'A gateway whose table is frozen stops updating its routes after 3 s, so they go stale if a line fails.',
    values: { on: 'on', one: 'G4’s table is frozen', frozen: 'all tables are frozen' },
  }),
  choiceParameter('costs', 'Line costs', {
    description:
      'With asymmetric costs, the best path to the source is no longer the reverse of the best path from it.',
    values: { symmetric: 'all 1', asymmetric: '4 from G2 to G1' },
  }),
  numberParameter('broadcasts', 'Broadcasts', [1, 1, 100], {
    description: 'The source sends this many broadcasts, one after another.',
  }),
]
