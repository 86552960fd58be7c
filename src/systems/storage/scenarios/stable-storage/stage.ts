import type { MachineSet, StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const disk = (number: number, column: number): MachineSet => ({
  names: ['S'],
  part: `disk ${number}`,
  shape: 'server',
  width: 280,
  at: [[column, 0]],
  colour: `Disk ${number}`,
  inside: [
    { state: `Disk ${number}`, as: 'cells', label: 'balance', large: true },
    { state: `Disk ${number} block`, as: 'cells', label: 'bytes', room: 4 },
    { state: `Disk ${number} checksum`, as: 'cells', label: 'checksum', large: true },
  ],
})

export const stage: StagePlan = {
  layout: 'graph',
  share: 0.5,
  links: [
    ['S', 'S disk 1'],
    ['S', 'S disk 2'],
  ],
  machines: [
    {
      names: ['S'],
      label: 'Server',
      shape: 'processor',
      width: 136,
      at: [[1, 0]],
      inside: [{ state: 'status' }],
    },
    disk(1, 0),
    disk(2, 2),
  ],
}
