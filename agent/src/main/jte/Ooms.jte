@import java.time.Duration
@param String heading
@param java.util.List<io.kubepods.report.IncidentReport.Incident> ooms
@param java.time.Instant now
@if(!ooms.isEmpty())
  <section>
    <h2>${heading}</h2>
    <ul>
      @for(var oom : ooms)
        <li><time>${HumanUnits.duration(Duration.between(oom.time(), now))} ago</time> ${Sentences.of(oom.sentence())}</li>
      @endfor
    </ul>
  </section>
@endif
