/** The link from a picture in a class's results to the page with all failures of its submission. */

/** That page names the submission in the picture's address. So a stored picture stays right if the name changes. */
export function WayBack() {
  const query = new URLSearchParams(location.search);
  const [submission, scenario] = [query.get('submission'), query.get('scenario') ?? ''];
  if (submission === null) return null;
  return (
    <>
      <a href={`../failures.html#${scenario}`}>← {submission}</a> ·{' '}
    </>
  );
}
