import { Component, type ComponentType, type VNode } from 'preact';
import { useRef } from 'preact/hooks';

/** A component that is drawn again only when one of its properties is another. */
export function memo<Props extends object>(Drawn: ComponentType<Props>): ComponentType<Props> {
  return class Memo extends Component<Props> {
    override shouldComponentUpdate(next: Props): boolean {
      const before = Object.entries(this.props).filter(([name]) => name !== 'children');
      return before.some(([name, value]) => !Object.is(value, Reflect.get(next, name)));
    }
    override render(props: Props) {
      return <Drawn {...props} />;
    }
  };
}

/** What was drawn of objects: as long as one is the same, and what else it was drawn from, it is not drawn again. */
export function useRenderCache() {
  const drawn = useRef(new WeakMap<object, { from: string; node: VNode }>());
  return (what: object, from: string, draw: () => VNode): VNode => {
    const known = drawn.current.get(what);
    if (known?.from === from) return known.node;
    const node = draw();
    drawn.current.set(what, { from, node });
    return node;
  };
}
