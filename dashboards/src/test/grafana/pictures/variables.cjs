// Opens dashboards with Grafana's own code for variables. The options of a query are always a and b.
// CommonJS, because Grafana's packages import names that only some versions of each other have.
const { setBackendSrv, setDataSourceSrv } = require('@grafana/runtime');
const { reloadDataSourceInstanceSettings } = require('@grafana/runtime/unstable');
const { CustomVariable, DataSourceVariable, EmbeddedScene, SceneCanvasText, sceneGraph, sceneUtils, SceneVariableSet } = require('@grafana/scenes');

const sources = Object.fromEntries(['first-by-name', 'the-default'].map(name =>
  [name, { name, uid: name, type: 'prometheus', isDefault: name === 'the-default', meta: { id: 'prometheus', metrics: true } }]));

setBackendSrv({ get: async () => ({ datasources: sources, defaultDatasource: 'the-default' }) });
const loaded = reloadDataSourceInstanceSettings().then(() => setDataSourceSrv({ getInstanceSettings: uid => sources[uid] }));

/** Opens a dashboard with the parameters of a URL. Leaves the values of its variables and the addresses of its links in window.opened. */
window.openDashboard = (dashboard, parameters) => {
  window.opened = null;
  open(dashboard, parameters).then(opened => (window.opened = opened), error => (window.opened = { error: error.stack }));
};

async function open(dashboard, parameters) {
  await loaded;
  const variables = dashboard.templating.list.map(variable);
  const scene = new EmbeddedScene({ $variables: new SceneVariableSet({ variables }), body: new SceneCanvasText({ text: '' }) });
  sceneUtils.syncStateFromSearchParams(scene, new URLSearchParams(parameters));
  for (const each of variables) {
    await new Promise((resolve, reject) => each.validateAndUpdate().subscribe({ next: resolve, error: reject }));
  }
  return {
    values: Object.fromEntries(variables.map(({ state }) => [state.name, String(state.value)])),
    links: dashboard.links.map(link => sceneGraph.interpolate(scene, link.url)),
  };
}

/** As Grafana reads the JSON, in createSceneVariableFromVariableModel. */
function variable(json) {
  const common = { name: json.name, value: json.current?.value ?? '', text: json.current?.text ?? '' };
  if (json.type === 'datasource') {
    return new DataSourceVariable({ ...common, pluginId: json.query, defaultOptionEnabled: common.value === 'default' && common.text === 'default' });
  }
  return new CustomVariable({ ...common, query: 'a,b', isMulti: json.multi, includeAll: json.includeAll, defaultToAll: json.includeAll, allValue: json.allValue });
}
