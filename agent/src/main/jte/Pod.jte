@param PodPage page
@template.Subpage(title = page.name(), main = @`
  @if(page.exists())
    @if(page.pod() == null)
      <p>This pod is not running.</p>
    @else
      @for(String sentence : ExplainText.limits(page.pod()))
        <p class="trouble">${sentence}</p>
      @else
        <p>No limit holds this pod back now.</p>
      @endfor
    @endif
    @template.Ooms("OOMs", page.ownOoms(), page.node().time())
    @template.Table(page.rows(), null)
  @else
    <p>${page.error()}</p>
  @endif
  @if(page.pod() != null)
    @if(page.rows().stream().anyMatch(row -> !row.findings().isEmpty()))
      <h2>Findings in the spec</h2>
      <ul>
        @for(var row : page.rows())
          @for(var finding : row.findings())
            <li><b>${row.container()}: ${AuditSentences.title(finding)}</b>. ${AuditSentences.of(finding)}</li>
          @endfor
        @endfor
      </ul>
    @endif
    <h2>Recommended resources</h2>
    @if(page.pod().recommended().isEmpty())
      <p>None yet. It takes ten minutes without a restart.</p>
    @else
      <pre>${ExplainText.recommendations(page.pod())}</pre>
    @endif
    <h2>Spec and kernel</h2>
    <pre>${ExplainText.details(page.pod())}</pre>
  @endif
`)
