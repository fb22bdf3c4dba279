@param String subject
@param gg.jte.Content body
<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width">
  <title>${subject.isEmpty() ? "" : subject + " · "}kubepods-exporter</title>
  <link rel="icon" href="/icon.svg">
  <link rel="stylesheet" href="/node.css">
  <script src="/node.js" defer></script>
</head>
<body>${body}</body>
</html>
