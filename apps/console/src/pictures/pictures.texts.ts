import { textsOf } from '@floodgate/pages';
import { counted } from '../parts/words.js';

export const usePictureTexts = textsOf({
  en: {
    choose: 'Add pictures',
    chooseOne: 'Choose a picture',
    orDrop: 'or drop here',
    uploading: (count: number) => `Uploading ${counted(count, 'picture')}…`,
    picture: (number: number) => `Picture ${number}`,
    remove: (number: number) => `Remove picture ${number}`,
    toFront: (number: number) => `Show picture ${number} first`,
    notAdded: (name: string) => `${name} was not added.`,
    unreadable: 'Use a JPEG, PNG, WebP or AVIF picture.',
    tooMany: (most: number) => `You can add up to ${most} pictures.`,
    full: 'Your storage for pictures is full. Ask the platform’s team for more.',
    byAddress: 'Add from a link',
    address: 'Link to the picture',
    noAddress: 'Enter a link that begins with https://',
  },
  'zh-CN': {
    choose: '添加图片',
    chooseOne: '选择图片',
    orDrop: '或拖到这里',
    uploading: (count) => `正在上传 ${count} 张图片…`,
    picture: (number) => `第 ${number} 张图片`,
    remove: (number) => `删除第 ${number} 张图片`,
    toFront: (number) => `将第 ${number} 张图片设为首图`,
    notAdded: (name) => `未能添加 ${name}。`,
    unreadable: '请使用 JPEG、PNG、WebP 或 AVIF 图片。',
    tooMany: (most) => `最多可添加 ${most} 张图片。`,
    full: '图片空间已满，请联系平台扩容。',
    byAddress: '通过链接添加',
    address: '图片链接',
    noAddress: '请输入以 https:// 开头的链接',
  },
});
