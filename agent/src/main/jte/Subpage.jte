@param String title
@param java.time.Instant time
@param gg.jte.Content main
@template.Layout(subject = title, body = @`
  <header><h1>${title}</h1><p><a href="/">all containers</a></p></header>
  <main>
    @template.Made(time)
    ${main}
  </main>
`)
