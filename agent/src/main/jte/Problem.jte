@param io.kubepods.diagnosis.problems.Problem problem
@param java.time.Instant now
@param PodLinks links
<section class="verdict ${Html.level(problem)}">
  <h2><small>${Html.level(problem)}</small> @template.Text(ProblemText.capitalized(ProblemText.heading(problem, now)), links)@if(problem.time() != null) <time datetime="${problem.time().toString()}">${Html.dayAndClock(problem.time())}</time>@endif</h2>
  <dl>
    @for(var part : ProblemText.parts(problem).entrySet())
      <dt>${part.getKey()}</dt>
      @for(String sentence : part.getValue())
        <dd>@template.Text(sentence, links)</dd>
      @endfor
    @endfor
  </dl>
</section>
