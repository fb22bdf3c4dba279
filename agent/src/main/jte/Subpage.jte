@param String title
@param java.time.Instant time
@param gg.jte.Content main
@param String namespace = ""
@template.Layout(subject = title, body = @`
  <header><h1>${title}</h1><p><a href="/${NodeQuery.link(namespace)}">all containers${namespace.isEmpty() ? "" : " in " + namespace}</a></p></header>
  <main>
    @template.Made(time)
    ${main}
  </main>
`)
