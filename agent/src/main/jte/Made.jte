@param java.time.Instant time
<p class="made">As of <time datetime="${time.toString()}">${Html.dayAndClock(time)}</time> · <a href="">reload</a></p>
