// client.js PORT LOAD: asks for LOAD seconds of CPU time in each second, without waiting for answers. Prints the seconds that each request took.
const [port, load] = process.argv.slice(2).map(Number);

// Requests are few and long, because the client needs the server's only CPU too.
const WORK_MILLIS = 500;

setInterval(() => {
  const start = performance.now();
  require('http').get({ host: '127.0.0.1', port, path: `/${1000 * WORK_MILLIS}`, agent: false }, (response) => {
    response.resume();
    console.log(((performance.now() - start) / 1000).toFixed(2));
  });
}, WORK_MILLIS / load);
