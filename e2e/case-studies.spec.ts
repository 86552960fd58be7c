import { expect, test } from './page.ts'

test.use({ reducedMotion: 'reduce' })

test('a famous bug is found by search, fails at its faulty line, and is repaired', async ({
  app,
  page,
}) => {
  await app.open()
  await page.getByRole('searchbox').fill('kafka')
  await page.getByRole('link', { name: /truncation to the high watermark/ }).press('Enter')
  const study = page.getByRole('region', { name: 'Case study' })
  const check = page.getByRole('region', { name: 'Check' })
  await expect(study).toContainText('A Kafka leader acknowledges a record')
  await study.getByRole('button', { name: 'Play the failure' }).press('Enter')
  await expect(check).toContainText('Violated: A new leader has every acknowledged record')
  await expect(check).toContainText(/removes \(1, 'a'\) from its log.*B2 truncates/)
  expect(await app.findings()).toEqual([])
  await study.getByRole('button', { name: 'Repeat it with the repair' }).press('Enter')
  await expect(check).toContainText('This run violates no invariant.')
})
