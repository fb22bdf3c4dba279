// Answers /MICROS after it has computed for that much CPU time.
function used() {
  const { user, system } = process.cpuUsage();
  return user + system;
}

require('http').createServer((request, response) => {
  const end = used() + Number(request.url.slice(1));
  while (used() < end);
  response.end();
}).listen(process.env.PORT, '127.0.0.1', 4096);
