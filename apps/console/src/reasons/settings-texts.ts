import { megabytesText } from '@floodgate/contracts/picture-file';
import type { settingReasons } from '@floodgate/contracts/reasons';
import type { Pair, ReasonTable } from './reason-table.js';

const mailAddress: Pair = ['Enter one valid email address.', '请输入一个有效的邮箱地址。'];
const otherFormat: Pair = ['Use a JPEG, PNG, WebP or AVIF picture.', '请使用 JPEG、PNG、WebP 或 AVIF 图片。'];

export const settingTexts: ReasonTable<typeof settingReasons> = {
  // Staff.
  'network-not-allowed': ({ address }) => [
    `Staff cannot work from your network (${address}).`,
    `不允许从您的网络（${address}）登录工作。`,
  ],
  'staff-host-needed': () => [
    'To do this, log in at the console’s address for platform staff.',
    '请通过平台人员专用的控制台地址登录后操作。',
  ],
  'staff-address-malformed': mailAddress,
  'not-on-staff-list': [
    'This address is not on the staff list. Ask your platform team to add it.',
    '此地址不在人员名单中，请联系平台团队添加。',
  ],
  'operator-in-settings': [
    'This operator is named in the server’s settings. Remove the address there first.',
    '此运营人员写在服务器配置中，请先在那里删除该地址。',
  ],
  'staff-needs-merchant': ['Enter the merchant for whom this person works.', '请填写此人所属的商家。'],
  'merchant-needs-role': [
    'Only a person with the merchant role can work for a merchant.',
    '只有商家角色的人员才能归属于商家。',
  ],

  // Keys, webhooks and partners.
  'key-expiry-passed': ['Choose a date in the future.', '请选择将来的日期。'],
  'key-name-taken': ['An active key has this name. Choose another name.', '已有同名的有效密钥，请换一个名称。'],
  'too-many-keys': ({ max }) => [
    `You can have up to ${max} active keys. Revoke one first.`,
    `最多 ${max} 个有效密钥，请先撤销一个。`,
  ],
  'too-many-webhooks': ({ max }) => [
    `You can have up to ${max} webhooks. Remove one first.`,
    `最多 ${max} 个 Webhook，请先删除一个。`,
  ],
  'too-many-partners': ({ max }) => [
    `You can have up to ${max} partners. Remove one first.`,
    `最多 ${max} 个销售伙伴，请先删除一个。`,
  ],
  'url-refused': () => [
    'The platform cannot call this link. Use a public link that starts with https://',
    '平台无法访问此链接，请使用以 https:// 开头的公网链接。',
  ],
  'partner-name-taken': ['This name is taken. Choose another one.', '此名称已被使用，请换一个。'],
  'callback-url-needed': [
    'Enter the link at which the partner accepts redemptions.',
    '请填写销售伙伴接收核销通知的链接。',
  ],
  'dialect-has-no-stores': () => ['This kind of partner has no stores.', '此类销售伙伴没有门店。'],
  'dialect-fixed': () => [
    'To change the kind of a partner, remove it and add it again.',
    '如需更改销售伙伴的类型，请删除后重新添加。',
  ],
  'dialect-needs-field': () => [
    'Enter the key and the secret that the partner gave you.',
    '请填写销售伙伴提供的标识和密钥。',
  ],
  'dialect-forbids-field': () => [
    'This kind of partner gives you no key or secret. Leave them empty.',
    '此类销售伙伴不提供标识和密钥，请留空。',
  ],

  // Emails, channels and switches.
  'test-address-malformed': mailAddress,
  'too-many-test-mails': ({ max }) => [
    `You can send ${max} tests in 24 hours.`,
    `24 小时内最多发送 ${max} 封测试邮件。`,
  ],
  'too-many-test-addresses': ({ max }) => [
    `Tests can go to ${max} different addresses in 24 hours. Use one that you have used already.`,
    `24 小时内最多向 ${max} 个不同地址发送测试，请使用已用过的地址。`,
  ],
  'channel-secret-needed': ['This channel needs a secret to sign its messages.', '此渠道需要密钥来签名消息。'],
  'channel-mailbox-invalid': ['Enter mailto: and one email address.', '请输入 mailto: 加一个邮箱地址。'],
  'mail-channel-has-secret': ['An email channel has no secret. Leave it empty.', '邮件渠道无需密钥，请留空。'],
  'channel-needs-mail-server': ['The platform has no mail server yet.', '平台尚未配置邮件服务器。'],
  'switch-value-invalid': () => ['This switch cannot have this value.', '此开关不能设为该值。'],

  // Pictures.
  'picture-blocked': [
    'Your platform team has removed this picture. Choose another one.',
    '平台团队已下线此图片，请换一张。',
  ],
  'picture-empty': ['The file is empty.', '文件为空。'],
  'picture-damaged': ['The picture is damaged or incomplete. Export it again.', '图片已损坏或不完整，请重新导出。'],
  'picture-format-unknown': otherFormat,
  'picture-is-form': otherFormat,
  'picture-is-heic': [
    'Most browsers cannot show HEIC photos. Export it as JPEG.',
    '多数浏览器无法显示 HEIC 照片，请导出为 JPEG。',
  ],
  'picture-is-gif': [
    'Save this GIF as PNG, or as WebP to keep its animation.',
    '请将 GIF 另存为 PNG；如需保留动画，请存为 WebP。',
  ],
  'picture-is-svg': ['Export this SVG as PNG.', '请将 SVG 导出为 PNG。'],
  'picture-too-large': ({ maxBytes }) => [
    `A picture can have up to ${megabytesText(maxBytes)}.`,
    `图片不能超过 ${megabytesText(maxBytes)}。`,
  ],
  'picture-too-many-pixels': ({ width, height, maxMegapixels }) => [
    `The picture has ${width} × ${height} pixels. Use up to ${maxMegapixels} megapixels.`,
    `图片为 ${width} × ${height} 像素，不能超过 ${maxMegapixels * 100} 万像素。`,
  ],
  'picture-too-long': ({ width, height }) => [
    `The picture is too long (${width} × ${height} pixels). Split it into parts.`,
    `图片过长（${width} × ${height} 像素），请分成几张。`,
  ],
  'picture-too-complex': ['The picture is too complex. Save it with fewer pixels.', '图片过于复杂，请缩小尺寸后保存。'],
  'too-many-pictures': ({ max }, f) => [
    `Your shop can have up to ${f.count(max)} pictures. Remove some, or ask your platform team for more.`,
    `店铺最多 ${f.count(max)} 张图片。请删除一些，或联系平台团队提高上限。`,
  ],
  'picture-storage-full': ({ maxBytes }) => [
    `Your shop’s pictures can use up to ${megabytesText(maxBytes)}. Remove some, or ask your platform team for more.`,
    `店铺图片最多占用 ${megabytesText(maxBytes)}。请删除一些，或联系平台团队提高上限。`,
  ],
};
