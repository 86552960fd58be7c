import type { Descriptions } from '../../../analysis/told.ts'
import { aboutPath } from '../../andrew/analysis/descriptions.ts'
import { FOUND_STATES } from '../records.ts'

export const descriptions = {
  sampleInstalled: aboutPath('has installed'),
  sampleOpening: aboutPath('opens'),
  sampleOpened: aboutPath('has opened'),
  sampleRead: aboutPath('**has read**'),
  sampleEdited: (record) =>
    aboutPath(record.a ? '**has closed**' : 'has rewritten half of')(record),
  sampleFound: (record) =>
    aboutPath(`finds **${FOUND_STATES[record.a] ?? 'unknown'}** contents in`)(record),
} satisfies Descriptions
