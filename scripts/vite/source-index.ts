/** The page of text that follows the two source documents, and leads from each claim to its lesson. */
import type { ScenarioDocument } from '../../src/scenario/document/document.ts'
import type { ShownClaim } from '../../src/scenario/registry/sources.ts'
import { linkToStep } from '../../src/ui/store/links/plain-links.ts'
import { escapeHtml, type Preview } from './previews.ts'
import type { Library } from './print-library.ts'

export const SOURCE_INDEX = {
  title: 'Index to the sources',
  description:
    'One Machine implements a survey of 1988 and the abstract of a paper of 1985. This page gives their claims in our own words, and each link opens the step or parameter that shows one.',
  path: 'lessons/sources/',
} satisfies Preview

const LIMITS =
  'A simulation shows how a mechanism works. It cannot confirm history or a forecast, so we leave out the survey’s remarks on prices, products, office equipment and cooling.'

const remark = (heading: string, text: string | undefined): string =>
  text ? `<p class="remark"><strong>${heading}</strong> ${escapeHtml(text)}</p>` : ''

/** An open question would withhold what the claim has just stated. */
export function linkOfClaim({ step, parameter }: ShownClaim, document: ScenarioDocument): string {
  const question = document.story.find(({ id }) => id === step)?.ask
  return linkToStep(document, step, {
    ...(question && { question, answer: 'shown' }),
    ...(parameter && { pane: 'parameters', card: parameter }),
  })
}

function itemOf(claim: ShownClaim, document: ScenarioDocument): string {
  const { step, parameter } = claim
  const place = parameter
    ? `the parameter “${document.switches.find(({ key }) => key === parameter)?.label}”`
    : `“${document.story.find(({ id }) => id === step)?.title}”`
  return `<li>${escapeHtml(claim.text)}<br>
<a href="../../${linkOfClaim(claim, document)}">${escapeHtml(`${document.title}, ${place}`)}</a>
${remark('The simulation disagrees.', claim.disagreement)}${remark('Basis:', claim.basis)}</li>`
}

export function sourceIndex({ sources, documents }: Library): string {
  const listOf = (claims: readonly ShownClaim[]): string =>
    claims
      .map((each) =>
        itemOf(each, documents.find(({ id }) => id === each.lesson) as ScenarioDocument),
      )
      .join('\n')
  const parts = sources.map(
    ({ id, title, citation, sections }) => `<h2 id="${id}">${title}</h2><p>${citation}</p>
${sections.map((each) => `<h3 id="${each.id}">${each.title}</h3><ul class="claims">${listOf(each.claims)}</ul>`).join('\n')}`,
  )
  const contents = sources.map(
    ({ title, sections }) =>
      `<li>${title}: ${sections.map((each) => `<a href="#${each.id}">${each.title}</a>`).join(', ')}</li>`,
  )
  return `<h1>${SOURCE_INDEX.title}</h1><p>${SOURCE_INDEX.description}</p>
<p>${LIMITS} The <a href="../../manual/docs/figures.html">reference values</a> compare the simulation with published measurements.</p>
<ul>${contents.join('')}</ul>${parts.join('\n')}`
}
