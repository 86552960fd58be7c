/** A challenge with a right and a wrong answer, and ways to put them into a class list. */
import { strToU8, zipSync } from 'fflate'
import Papa from 'papaparse'
import { readClassList } from '../../many-runs/marking/class-list.ts'
import { markClass, openAssignment } from '../../many-runs/marking/mark.ts'
import { judgeAttempt } from '../../many-runs/search/attempt.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { signLink } from '../../sharing/links/signed.ts'

const { revision } = libraryDocument('two-phase-commit')
export const link = (fault = '', challenge = '!challenge=block-everyone') =>
  `https://example.org/${signLink(`p.two-phase-commit@${revision}${fault && `!do=${fault}`}!t=0${challenge}`)}`
export const [TASK, RIGHT, WRONG] = ['', '110ms:crash:C', '460ms:crash:P1'].map((fault) =>
  link(fault),
)
export const OTHER = link('1ms:crash:C', '')

const verdicts = new Map()
export const simulator = {
  findScenario: libraryDocument,
  async judgeAttempt(question) {
    const key = JSON.stringify([question.challenge, question.inputs])
    return verdicts.get(key) ?? verdicts.set(key, judgeAttempt(question)).get(key)
  },
}
export const assignment = await openAssignment(TASK, simulator)
const bytesOf = (content) => (typeof content === 'string' ? strToU8(content) : content)
export const files = (all) =>
  Object.entries(all).map(([path, content]) => ({ path, read: () => bytesOf(content) }))
export const zip = (all) =>
  zipSync(Object.fromEntries(files(all).map(({ path, read }) => [path, read()])))
export const csv = (header, ...rows) => Papa.unparse([header.split(','), ...rows])
export const read = (input, columns, options) =>
  readClassList(typeof input === 'string' ? input : files(input), {
    task: TASK,
    columns,
    ...options,
  })
export const markSampleList = async (input, { columns, attempt } = {}) =>
  markClass(assignment, (await read(input, columns)).submissions, { simulator, site: '', attempt })
export const brief = (marks) =>
  marks.map(({ name, id, verdict, review }) => [name, id, verdict, review])
