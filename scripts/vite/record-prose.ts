import type { Plugin } from 'vite'

const DECLARATIONS = /\/src\/(systems\/[^/]+\/records|trace\/(core-records|fields))\.ts$/
const STRING = /'[^'\n]*'|"[^"\n]*"/.source
const SUBJECT = new RegExp(
  `\\b((?:point|open|close|change)\\(\\s*\\d+,\\s*'\\w+',\\s*)(?:${STRING})`,
  'g',
)
const DESCRIPTION = new RegExp(
  `\\b(number|entity|text|flag|bytes|hash)\\(\\s*(?:${STRING}),?\\s*\\)`,
  'g',
)

/** Leaves the documentation of records out of the page. Only the reference prints it, and it weighs on the first load. */
export const withoutRecordProse: Plugin = {
  name: 'one-machine:record-prose',
  apply: 'build',
  enforce: 'pre',
  transform: {
    filter: { id: DECLARATIONS },
    handler: (code) => ({
      code: code.replace(SUBJECT, "$1''").replace(DESCRIPTION, '$1()'),
      map: null,
    }),
  },
}
