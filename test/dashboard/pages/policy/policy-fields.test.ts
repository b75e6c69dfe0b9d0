import { describe, expect, it } from 'vitest';
import { layOutWeek } from '../../../../src/dashboard/pages/policy/policy-fields.tsx';

describe('weekly quiet hours chart', () => {
  it('starts on Monday and continues overnight ranges on the next day', () => {
    const week = layOutWeek([
      { from: '07:30', to: '19:00', days: [1] },
      { from: '22:00', to: '06:00', days: [0] },
    ]);
    expect(week).toEqual([
      [
        { from: 450, to: 1140 },
        { from: 0, to: 360 },
      ],
      [],
      [],
      [],
      [],
      [],
      [{ from: 1320, to: 1440 }],
    ]);
  });

  it('treats a range with equal start and end times as lasting 24 hours', () => {
    const week = layOutWeek([{ from: '00:00', to: '00:00', days: [3] }]);
    expect(week[2]).toEqual([{ from: 0, to: 1440 }]);
    expect(week[3]).toEqual([]);
  });
});
