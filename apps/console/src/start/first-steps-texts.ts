import { textsOf } from '@floodgate/pages';

const step = (title: string, hint: string, action: string, again = action) => ({ title, hint, action, again });

export const useFirstStepTexts = textsOf({
  en: {
    title: 'Get ready to sell',
    progress: (done: number, all: number) => `${done} of ${all} done`,
    hide: 'Hide',
    done: 'Done',
    open: 'To do',
    steps: {
      shop: step('Set up your shop', 'Add your name, logo and legal pages.', 'Set up shop', 'Edit shop'),
      sale: step('Create your first sale', 'Add products, prices and the opening time.', 'Create sale', 'View sale'),
      preview: step('Preview it', 'See the page as your buyers will.', 'Preview'),
      submit: step('Share it', 'Submit the sale for approval to get its link.', 'Review and submit'),
      wait: step('Share it', 'You’ll get a link once your sale is approved.', 'View status'),
      publish: step('Share it', 'Publish the sale to get its link.', 'Review and publish'),
      share: step('Share it', 'Share a link or QR code, or embed the sale on your website.', 'Get link'),
    },
  },
  'zh-CN': {
    title: '开售准备',
    progress: (done, all) => `已完成 ${done}/${all}`,
    hide: '隐藏',
    done: '已完成',
    open: '未完成',
    steps: {
      shop: step('设置店铺', '填写店铺名称、标志和法律页面。', '设置店铺', '编辑店铺'),
      sale: step('创建第一场活动', '添加商品、价格和开售时间。', '创建活动', '查看活动'),
      preview: step('预览活动', '看看买家将看到的页面。', '预览'),
      submit: step('分享活动', '提交审批，通过后即可获得链接。', '检查并提交'),
      wait: step('分享活动', '活动正在等待审批，通过后即可获得链接。', '查看状态'),
      publish: step('分享活动', '发布后即可获得链接。', '检查并发布'),
      share: step('分享活动', '已发布的活动有链接、二维码和网站嵌入代码。', '获取链接'),
    },
  },
});
