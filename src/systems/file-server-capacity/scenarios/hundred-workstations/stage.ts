import type { StagePlan } from '../../../../trace/stage-plan.ts'

const SERVERS = [1, 2, 3, 4]

const stationOf = (name: string, row: number) =>
  ({
    names: ['F*'],
    at: SERVERS.map((column) => [column, row]),
    width: 124,
    colour: `${name} load`,
    side: 'left',
    inside: [{ state: `${name} load` }],
    outside: [{ state: `${name} queue`, as: 'queue', room: 20, width: 250 }],
  }) as const

export const stage: StagePlan = {
  layout: 'graph',
  share: 0.54,
  links: SERVERS.flatMap((n) => [
    ['W1', `F${n}`],
    [`F${n}`, 'W1'],
    [`F${n}`, `F${n} disk`],
    [`F${n} disk`, `F${n}`],
  ]),
  machines: [
    {
      names: ['W*'],
      shape: 'workstation',
      label: 'Workstations',
      at: [[0, 0.5]],
      crowd: [270, 180],
      outside: [{ state: 'Mean response', label: 'A reply takes', large: true }],
    },
    { ...stationOf('Processor', 0), shape: 'processor', label: 'Queue for the server’s processor' },
    { ...stationOf('Disk', 1), shape: 'server', part: 'disk', label: 'Queue for its disk' },
  ],
}
