import { expect, test } from './page.ts'

test('the built page opens from a sub-path, with its content policy and no serious barrier', async ({
  app,
}) => {
  await app.open()
  await expect(app.page).toHaveTitle(/One Machine/)
  const policy = app.page.locator('meta[http-equiv="Content-Security-Policy"]')
  await expect(policy).toHaveAttribute('content', /require-trusted-types-for 'script'/)
  expect(await app.barriers()).toEqual([])
})
