@param PodPage page
@template.Subpage(title = page.title(), time = page.node().time(), main = @`
  !{var links = page.links();}
  !{boolean isRunning = page.pod() != null && !page.pod().hasEnded();}
  !{var diagnosis = page.diagnosis();}
  @if(!isRunning)
    <p>@template.Text(page.exists() ? "This pod is not running." : page.error(), links)</p>
  @else
    <p>${ProblemText.capitalized(ExplainText.status(page.pod()))}.${diagnosis.first().isEmpty() ? " " + ProblemText.withoutProblem(page.alerts(), ExplainText.noProblem(page.pod())) : ""}</p>
  @endif
  @if(page.onlyContainer() != null)
    <p>This page has only the container ${page.onlyContainer()}. <a href="${Html.link(page.pod())}">Show the whole pod</a></p>
  @endif
  @for(var problem : diagnosis.first())
    @template.Problem(problem, page.node().time(), links)
  @endfor
  @for(var alert : page.alerts())
    <p>@if(alert.isOpen())<strong>Alert:</strong> @endif@template.Text(ProblemText.sentence(alert, diagnosis), links)</p>
  @endfor
  @if(!diagnosis.notChecked().isEmpty())
    <p class="legend">Not checked: ${String.join("; ", diagnosis.notChecked())}.</p>
  @endif
  @if(page.pod() != null)
    @for(var pair : Chart.of(page.pod()))
      <h2>Container ${pair.container()} <time>until ${Html.dayAndClock(pair.end())}</time></h2>
      <div class="charts ${Html.delayClass(page.problemsOf(pair.container()))}">
        !{var delays = pair.isCurrent() ? DelayChart.of(page.pod(), pair.container()) : null;}
        @if(delays != null)
          @template.DelayChart(delays)
        @endif
        @for(var chart : pair.charts())
          @template.Chart(chart)
        @endfor
      </div>
    @endfor
  @endif
  @if(!page.table().rows().isEmpty())
    @template.Table(page.table())
  @endif
  !{var notes = diagnosis.laterNotes();}
  @if(!notes.isEmpty())
    <h2>Notes</h2>
    <ul>
      @for(var note : notes)
        <li>@template.Text(page.hint(note), links)</li>
      @endfor
    </ul>
  @endif
  @if(isRunning)
    <h2>Recommended resources</h2>
    @if(page.pod().recommended().isEmpty())
      <p>${page.pod().runsInSandbox() ? "None, because the agent cannot measure its containers." : "None yet. It takes ten minutes without a restart."}</p>
    @else
      !{var ofPod = AdviceText.podResources(page.pod().recommended());}
      @if(!ofPod.isEmpty())
        @template.Block("The whole pod", "Its own resources must rise too. Keep their other values.", ofPod)
      @endif
      @for(var advice : page.pod().recommended())
        @template.Block("Container " + advice.container(), AdviceText.basis(advice), AdviceText.resources(advice))
        @for(String remark : AdviceText.remarks(advice))
          <p>${remark}</p>
        @endfor
      @endfor
    @endif
    <h2>Spec and kernel</h2>
    <details id="files">
      <summary>QoS class, order of evictions and OOM kills, and all files</summary>
      <pre>${String.join("\n", SpecText.of(page.pod()))}</pre>
    </details>
  @endif
`)
