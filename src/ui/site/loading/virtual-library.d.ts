/** Written by the build from src/scenario/registry/catalogue.ts: see vite.config.ts. */
declare module 'virtual:library' {
  type Card = import('../../../scenario/registry/catalogue.ts').GalleryEntry
  type Document = import('../../../scenario/document/document.ts').ScenarioDocument
  export const cards: readonly Card[]
  /** Ids of documents without a card, for the lab. */
  export const measured: readonly string[]
  export const documents: Readonly<Record<string, () => Promise<{ readonly default: Document }>>>
  export const caseStudies: readonly Pick<Document, 'id' | 'revision' | 'title' | 'asks'>[]
  type Catalogue = typeof import('../../../scenario/registry/catalogue.ts')
  /** `related` has the ids of lessons in other lectures. */
  export const lectures: readonly (Catalogue['lectures'][number] & {
    readonly related: readonly string[]
  })[]
  type Film = import('../thumbs/film.ts').Film
  /** The gallery's pictures, by the id of their scenario. */
  export const films: () => Promise<{
    readonly default: Readonly<Record<string, () => Promise<{ readonly default: Film }>>>
  }>
  type Pool = import('../../../scenario/document/story/practice.ts').Pool
  /** The practice questions, by the id of their lesson. */
  export const pools: Readonly<Record<string, () => Promise<{ readonly default: Pool }>>>
  export const glossary: () => Promise<{ readonly default: Catalogue['glossary'] }>
  type Files = Readonly<Record<string, string>>
  /** For each scenario, the source files that its entry names. */
  export const code: () => Promise<{
    readonly default: Readonly<Record<string, () => Promise<{ readonly default: Files }>>>
  }>
  export const searchable: () => Promise<{ readonly default: Catalogue['searchable'] }>
}
