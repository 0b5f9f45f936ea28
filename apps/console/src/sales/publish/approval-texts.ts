import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import { counted } from '../../parts/words.js';

/** Publishing without a second person, and who approves for the others. */
export const useApprovalTexts = textsOf({
  en: {
    next: {
      DRAFT: 'Buyers cannot see this draft yet.',
      SUBMITTED: 'This sale was submitted. You can publish it yourself.',
      REJECTED: 'Edit the sale, then publish it.',
    },
    title: 'Publish this sale',
    final: 'After publishing, you can edit prices, descriptions and dates, but you can’t add or remove products.',
    publish: 'Publish',
    published: 'Published',
    unreadyTitle: (title: string) => `Publish ${title} anyway?`,
    unready: 'The sale won’t open until these checks pass, and you can’t revert it to a draft.',
    unchecked: 'Checks haven’t run yet. If any fail, the sale won’t open.',
    publishSessions: (count: number) => `Publish ${counted(count, 'session')}`,
    publishSessionsTitle: (title: string) => `Publish ${title}?`,
    listed: 'Who can approve:',
    earlier: 'Previous approvers:',
    nobody: 'Ask your platform team to assign an approver or enable self-publishing.',
    comma: ', ',
  },
  'zh-CN': {
    next: {
      DRAFT: '买家还看不到此草稿。',
      SUBMITTED: '此活动已提交，您可以自行发布。',
      REJECTED: '请修改后发布。',
    },
    title: '发布此活动',
    final: '发布后仍可修改价格、文案和时间，但不能增删商品。',
    publish: '发布',
    published: '已发布',
    unreadyTitle: (title) => `仍要发布“${title}”？`,
    unready: '以下检查通过前活动不会开始，且发布后不能再变回草稿。',
    unchecked: '检查尚未完成。如有未通过的项目，活动不会开始。',
    publishSessions: (count) => `发布 ${formatCount(count)} 个场次`,
    publishSessionsTitle: (title) => `发布“${title}”？`,
    listed: '可以审批的人：',
    earlier: '以往活动的审批人：',
    nobody: '请向平台团队询问谁可以审批，或申请独立发布。',
    comma: '、',
  },
});
