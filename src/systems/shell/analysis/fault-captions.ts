/** The caption of a fault or a repair. */
import type { LessonRecord } from '../../../analysis/api.ts'
import type { RecordName } from '../../../simulation/trace/named-record.ts'
import { machinesIn } from '../../../simulation/trace/run-inputs.ts'
import { listOrCount } from './work.ts'

export const machines = (names: readonly string[]): string => listOrCount(names, 'machines')

export function ofFault(record: LessonRecord<RecordName>): string | null {
  if (record.type === 'crash') return `${record.host} has crashed.`
  if (record.type === 'reboot') return `${record.host} reboots.`
  if (record.type === 'cableCut') return 'The cable is cut.'
  if (record.type === 'isolated') {
    const names = machinesIn(record.machines)
    return `${machines(names)} ${names.length > 1 ? 'are' : 'is'} cut off from the other machines.`
  }
  return ['cableHealed', 'isolationEnded'].includes(record.type) ? 'The partition is healed.' : null
}
