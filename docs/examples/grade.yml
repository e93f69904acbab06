# A workflow for GitHub that grades each push of a student. See docs/teachers/autograders.md.
# Replace <owner>/<repository> with the repository into which you have written the action.
name: Raft labs
on: [push]
permissions:
  contents: read
jobs:
  grade:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      # Only for a Raft in Go.
      - if: hashFiles('**/raft.go') != ''
        uses: actions/setup-go@v7
        with:
          go-version: 1.27.5
          cache: false
      - uses: <owner>/<repository>/grader/action@main
        with:
          labs: 2A
