/** The link from a picture in a class's results to the page with all failures of its submission. */

/** That page names the submission in the picture's address. So a stored picture stays right if the name changes. */
export function WayBack() {
  const query = new URLSearchParams(location.search);
  const [submission, scenario] = [query.get('submission'), query.get('scenario') ?? ''];
  if (submission === null) return null;
  // That page needs the view of the class report for its own link back.
  const report = query.get('report');
  const search = report === null ? '' : `?${new URLSearchParams({ report })}`;
  return (
    <>
      <a href={`../failures.html${search}#${scenario}`}>← {submission}</a> ·{' '}
    </>
  );
}
