// The fast tier notices a change of shared models here. Each system's library.test.ts compares the whole baseline.
import { expect, test } from 'vitest'
import { library } from '../../scenario/registry/catalogue.ts'
import { sampleOfLessons } from '../harness/sweep-size.ts'
import { trial } from '../runs/trial.ts'
import { readBaseline } from './baseline-file.ts'
import { digestsOf } from './digest.ts'

test.each(sampleOfLessons(library))(
  'the default run of $id has the records of its baseline',
  (document) => {
    const { id, protocol } = document
    const [, stored] = [...readBaseline(id)].find(([heading]) => heading.startsWith('default run'))
    expect(stored, `If this is intended, run: npm run baseline -- ${id}`).toMatchObject(
      digestsOf(trial(document).trace, protocol !== undefined),
    )
  },
)
