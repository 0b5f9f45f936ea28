import { textsOf } from '@floodgate/pages';

export const useExtrasTexts = textsOf({
  en: {
    question: 'Are any of these extras?',
    hint: 'Tick add-ons, such as socks with shoes or a camping pitch with a ticket. A buyer who also queues for a main product never uses up their turn on just the extras. Extras can still be bought on their own.',
    find: 'Find a product',
    onlyExtras: 'Every product is marked as an extra, so the marks have no effect. Untick the main ones.',
    extra: 'Extra',
    extras: 'Extras',
    none: 'None',
    andMore: (names: string, count: number) => `${names} and ${count} more`,
    comma: ', ',
    yes: 'Yes',
    no: 'No',
  },
  'zh-CN': {
    question: '其中有搭配商品吗？',
    hint: '请勾选附带购买的商品，如跑鞋配的袜子、门票配的露营位。买家同时排队抢主商品时，不会因只抢到搭配商品而用掉名次。搭配商品仍可单独购买。',
    find: '搜索商品',
    onlyExtras: '所有商品都设成了搭配商品，此设置将不起作用。请取消勾选主商品。',
    extra: '搭配商品',
    extras: '搭配商品',
    none: '无',
    andMore: (names, count) => `${names}及另外 ${count} 种`,
    comma: '、',
    yes: '是',
    no: '否',
  },
});
