# For the template from which students make their repositories. Each push is graded, and what is
# wrong stands beside the line of the file.
name: Answers
on: [push, pull_request]
permissions:
  contents: read
jobs:
  grade:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - name: Get sameview
        uses: actions/checkout@v6
        with:
          repository: your-course/sameview
          path: .sameview
      - name: Grade
        uses: ./.sameview
        with:
          assignment: homework.json
          answers: answers
          single: true
