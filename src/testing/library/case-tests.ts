/** A lesson's written cases. `npm run sweep:cases` tries every fault, and these tests only the ends of each case. */
import { expect, test } from 'vitest'
import { casesAround } from '../../explanation/cases.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import {
  caseProblem,
  type Member,
  membersOf,
  nameOf,
  pictureProblem,
  sizeProblem,
  type TriedMember,
  tryMember,
} from '../case-sweep/members.ts'
import { sampleOf } from '../harness/sweep-size.ts'

const idsAround = ({ map: { document, baseline, round }, point }: Member): string[] =>
  casesAround(document, baseline.model, round, point).map(({ id }) => id)

/** Conditions may divide one domain between cases, so the first fault of a domain can belong to another. */
async function firstOfCase(id: string, members: Member[]): Promise<TriedMember | undefined> {
  for (const member of members) {
    const tried = await tryMember(member)
    expect(caseProblem(tried), nameOf(member)).toBeNull()
    if (tried.cases[0]?.id === id) return tried
  }
}

export function testCases(document: ScenarioDocument): void {
  if (!document.whatIf) return
  const { rounds, cases } = document.whatIf
  test('every fault lies in a case’s domain, and each case is true of its first and last member', async () => {
    const members: Member[] = []
    for (const round of rounds) {
      const own = await membersOf(document, round)
      expect(sizeProblem(own)).toBeNull()
      members.push(...own)
    }
    const around = members.map(idsAround)
    expect(members.filter((_, i) => around[i].length === 0).map(nameOf)).toEqual([])
    for (const { id } of sampleOf(cases)) {
      const own = members.filter((_, i) => around[i].includes(id))
      for (const inOrder of [own, own.toReversed()]) {
        const found = await firstOfCase(id, inOrder)
        expect(found, `a member of ${id}`).toBeDefined()
        expect(pictureProblem(found), nameOf(found)).toBeNull()
      }
    }
  })
}
