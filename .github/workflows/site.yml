# Publishes the site on GitHub Pages: in the repository's settings, choose Pages, then the source "GitHub Actions".
# The site contains the reference. For a site that students may read, add `--for students`.
name: site
on: workflow_dispatch # Only by hand, because it publishes the solution of the labs.
permissions:
  contents: read
  pages: write
  id-token: write
concurrency: site
jobs:
  publish:
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm ci
      - id: pages
        uses: actions/configure-pages@v5
      - run: node grader/cli/raft-lab.mjs site --url "${{ steps.pages.outputs.base_url }}"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: out/site
      - id: publish
        uses: actions/deploy-pages@v5
