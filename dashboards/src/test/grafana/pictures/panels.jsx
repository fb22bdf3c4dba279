// Draws one panel with the components that Grafana's own panels are made of.
import { applyNullInsertThreshold, getFieldDisplayValues, nullToValue } from '@grafana/data';
import { BigValue, PanelChrome, TimeSeries, useTheme2 } from '@grafana/ui';
import { TableNG } from '@grafana/ui/unstable';
import { Component, useLayoutEffect } from 'react';

const TYPES = { stat: Stat, table: Table, timeseries: Graph };

export function Panel({ panel, width, height, ...rest }) {
  return (
    <PanelChrome title={panel.title} description={panel.description} width={width} height={height} padding={panel.type === 'timeseries' ? 'md' : 'none'}>
      {(innerWidth, innerHeight) => (
        <ErrorAsText>
          <Content panel={panel} width={innerWidth} height={innerHeight} {...rest} />
        </ErrorAsText>
      )}
    </PanelChrome>
  );
}

class ErrorAsText extends Component {
  state = {};

  static getDerivedStateFromError(error) {
    return { error };
  }

  render() {
    return this.state.error ? <div data-error>{String(this.state.error)}</div> : this.props.children;
  }
}

function Content(props) {
  const { panel, frames, error, height } = props;
  const Type = TYPES[panel.type];
  if (error || !Type) {
    return <div data-error>{error ?? `unknown type ${panel.type}`}</div>;
  }
  if (panel.type !== 'stat' && frames.every(frame => frame.length === 0)) {
    return <div data-text style={{ display: 'grid', placeItems: 'center', height, fontSize: 18, opacity: 0.65 }}>{panel.fieldConfig.defaults.noValue}</div>;
  }
  return <Type {...props} />;
}

function Stat({ panel, frames, width, height }) {
  const theme = useTheme2();
  const { fieldConfig, options } = panel;
  const [value] = getFieldDisplayValues({ data: frames, fieldConfig, reduceOptions: options.reduceOptions, replaceVariables: text => text, theme });
  return <div data-text><BigValue {...options} value={value.display} width={width} height={height} theme={theme} /></div>;
}

function Table({ panel, frames, width, height }) {
  if (frames.length > 1) {
    return <div data-error>the results were not merged into one table</div>;
  }
  return <div style={{ width, height }}><TableNG data={frames[0]} width={width} height={height} cellHeight={panel.options.cellHeight} /></div>;
}

function Graph({ panel, frames, marks, timeRange, width, height }) {
  const edges = { refFieldPseudoMin: timeRange.from.valueOf(), refFieldPseudoMax: timeRange.to.valueOf() };
  const withGaps = frames.map(frame => nullToValue(applyNullInsertThreshold({ frame, ...edges })));
  return (
    <TimeSeries frames={withGaps} structureRev={1} timeRange={timeRange} timeZone="utc" legend={panel.options.legend} width={width} height={height}>
      {config => <Marks config={config} marks={marks} />}
    </TimeSeries>
  );
}

/** Grafana's plugin for annotations is not on npm. Like it, this draws a dashed line for each. */
function Marks({ config, marks }) {
  const theme = useTheme2();
  useLayoutEffect(() => config.addHook('draw', plot => {
    const { ctx, bbox } = plot;
    ctx.save();
    ctx.lineWidth = 2;
    ctx.setLineDash([5, 5]);
    for (const { time, color } of marks) {
      const x = plot.valToPos(time, 'x', true);
      ctx.strokeStyle = theme.visualization.getColorByName(color);
      ctx.stroke(new Path2D(`M ${x} ${bbox.top} v ${bbox.height}`));
    }
    ctx.restore();
  }), [config]);
  return null;
}
