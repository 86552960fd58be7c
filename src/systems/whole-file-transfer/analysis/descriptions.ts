import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { aboutPath } from '../../andrew/analysis/descriptions.ts'

export const descriptions = {
  sampleInstalled: aboutPath('has installed'),
  sampleOpening: aboutPath('opens'),
  sampleOpened: aboutPath('has opened'),
  sampleRead: aboutPath('**has read**'),
  sampleEdited: (record) =>
    aboutPath(record.isClosed ? '**has closed**' : 'has rewritten half of')(record),
  sampleFound: (record) => aboutPath(`finds **${record.state}** contents in`)(record),
} satisfies Descriptions
