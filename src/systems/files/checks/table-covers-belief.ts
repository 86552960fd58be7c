import { type Checker, checkPerInstance, type EntityId } from '../../../simulation/checks/api.ts'
import { CallbackTable } from './callback-table.ts'
import { fileName, report } from './limits.ts'

/** Checked whenever the table is used. */
export const tableCoversBelief: Checker = checkPerInstance(
  { 'cache-server': 'group', promises: 'group' },
  {
    id: 'table-covers-belief',
    label: 'the server knows every callback',
    says: 'Every callback that a client holds is in the server’s table.',
    start(context, verdict) {
      const table = new CallbackTable(context)
      const held = new Map<string, EntityId>()
      context.on('processDestroyed', ({ entity }) => {
        for (const [key, holder] of held) if (holder === entity) held.delete(key)
      })
      context.on(['believes', 'promiseBroken', 'fileCommitted'], (record) => {
        const { entity, index } = record
        if (record.type === 'believes') {
          const key = table.key(entity, record.file)
          if (!record.hasCallback) return void held.delete(key)
          held.set(key, entity)
        }
        for (const key of held.keys()) {
          verdict.exercised()
          if (table.entries.has(key)) continue
          held.delete(key)
          const [host, file] = key.split(' ')
          report(
            verdict,
            table.lost.get(key),
            `${host} holds a callback on ${fileName(Number(file))} that is not in the server’s table.`,
            index,
          )
        }
      })
    },
  },
)
