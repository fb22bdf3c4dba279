// GET /KEY/KEEP/GARBAGE keeps about KEEP KiB of objects under KEY, and makes GARBAGE KiB that live for five requests.
const kept = new Map(), recent = [];
const objects = kib => Array.from({length: kib}, (_, i) => new Array(122).fill(i));
require('http').createServer({keepAliveTimeout: 0}, (request, response) => {
  const [, key, keep, garbage] = request.url.split('/');
  kept.set(key, objects(+keep));
  if (recent.push(objects(+garbage)) > 5) recent.shift();
  response.end('ok');
}).listen(+process.env.PORT, '127.0.0.1');
