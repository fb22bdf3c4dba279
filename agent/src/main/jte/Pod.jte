@param PodPage page
@template.Subpage(title = page.name(), main = @`
  !{boolean isRunning = page.pod() != null && !page.pod().hasEnded();}
  @if(!page.ends().isEmpty())
    !{var end = page.ends().get(0);}
    <section class="verdict">
      <h2>${TerminationSentences.title(end.cause())} ${page.ago(end.time())}</h2>
      <p>${Sentences.of(end.sentence())}</p>
      @if(end.suspicion() != null)
        <p><b>Suspicion:</b> ${Sentences.of(end.suspicion())}</p>
      @endif
    </section>
  @endif
  @if(isRunning)
    @for(String sentence : ExplainText.limits(page.pod()))
      <p class="trouble">${sentence}</p>
    @else
      <p>No limit holds this pod back now.</p>
    @endfor
    @for(var oom : ExplainText.otherOoms(page.pod()))
      <p><time>${page.ago(oom.time())}</time> ${Sentences.of(oom.sentence())}</p>
    @endfor
  @else
    <p>${page.exists() ? "This pod is not running." : page.error()}</p>
  @endif
  @if(page.pod() != null)
    @for(var pair : Chart.of(page.pod()))
      <h2>Container ${pair.container()} <time>${pair.isCurrent() ? "until now" : page.ago(pair.end())}, UTC</time></h2>
      <div class="charts">
        @for(var chart : pair.charts())
          @template.Chart(chart)
        @endfor
      </div>
    @endfor
  @endif
  @if(page.ends().size() > 1)
    <details id="earlier">
      <summary>Earlier terminations</summary>
      <ul>
        @for(var end : page.ends().subList(1, page.ends().size()))
          <li><time>${page.ago(end.time())}</time> ${TerminationSentences.line(end)}</li>
        @endfor
      </ul>
    </details>
  @endif
  @if(!page.rows().isEmpty())
    @template.Table(page.rows(), null)
  @endif
  @if(isRunning)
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
      @for(var advice : page.pod().recommended())
        <pre>Container ${advice.container() + "\n" + String.join("\n", AdviceText.resources(advice))}</pre>
        @for(String remark : AdviceText.remarks(advice))
          <p>${remark}</p>
        @endfor
      @endfor
    @endif
    <h2>Spec and kernel</h2>
    @for(String sentence : ExplainText.differences(page.pod()))
      <p class="trouble">${sentence}</p>
    @endfor
    <details id="files">
      <summary>QoS class, ranks and all files</summary>
      <pre>${ExplainText.details(page.pod())}</pre>
    </details>
  @endif
`)
