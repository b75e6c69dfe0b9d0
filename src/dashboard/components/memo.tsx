import { Component, type ComponentType, type VNode } from 'preact';
import { useRef } from 'preact/hooks';

/** Wraps a component so that it re-renders only when a prop other than `children` changes. */
export function memo<Props extends object>(Wrapped: ComponentType<Props>): ComponentType<Props> {
  return class Memo extends Component<Props> {
    override shouldComponentUpdate(next: Props): boolean {
      const before = Object.entries(this.props).filter(([name]) => name !== 'children');
      return before.some(([name, value]) => !Object.is(value, Reflect.get(next, name)));
    }
    override render(props: Props) {
      return <Wrapped {...props} />;
    }
  };
}

/** Returns a function that renders an object once and reuses the result until `key` changes. */
export function useRenderCache() {
  const cache = useRef(new WeakMap<object, { key: string; node: VNode }>());
  return (source: object, key: string, render: () => VNode): VNode => {
    const cached = cache.current.get(source);
    if (cached?.key === key) return cached.node;
    const node = render();
    cache.current.set(source, { key, node });
    return node;
  };
}
