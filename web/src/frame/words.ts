import { defineWords, plural } from '../core';

export const groupWords = defineWords({
  products: ['产品与参保', 'Products and persons'],
  checks: ['核查', 'Checks'],
  evidence: ['证据', 'Evidence'],
  administration: ['管理', 'Administration'],
  network: ['网络', 'Network'],
});

export const words = defineWords({
  menu: ['菜单', 'Menu'],
  more: ['更多', 'More'],
  less: ['收起', 'Less'],
  skip: ['跳到正文', 'Skip to the content'],
  lock: ['锁定', 'Lock'],
  verify: ['验证证据', 'Verify evidence'],
  demonstration: ['演示', 'Demo'],
  block: (height: string) => [`区块 ${height}`, `Block ${height}`],
  upToDate: ['已同步', 'up to date'],
  notReady: ['未就绪', 'not ready'],
  noPage: ['无法打开此页面', 'This page is not available'],
  noPageAdvice: [
    '网址有误，或您的角色无权使用。请从菜单中选择。',
    'The address is wrong, or the page is not for your roles. Select one from the menu.',
  ],
  worksOffline: [
    '已显示的内容仍可查看和打印，暂不能查询或提交。连接恢复后将自动继续。',
    'You can read and print what is shown, but not load or send anything. The page reconnects by itself.',
  ],
  worksNotReady: [
    '列表仍可查看；暂不能提交，也不能打开账单等需要记录调阅的内容。',
    'Lists still work. Nothing can be written, and bills cannot be opened, because the access cannot be recorded.',
  ],
  upgradeRequired: (present: number, needed: number) => [
    `本网络的协议版本为 ${present}，须升级到版本 ${needed} 才能办理业务。`,
    `This network has protocol version ${present}, and this release needs version ${needed} for business.`,
  ],
  recovering: ['本节点数据已恢复，尚待确认。', 'This node was restored.'],
  whileRecovering: [
    '补录并确认之前，赔付、资料删除，以及此前出院患者的上报和退款暂停。',
    'Payouts, erasures, and the reports and refunds of earlier stays wait until staff have entered what was lost.',
  ],
  toTasks: ['查看待办', 'See the tasks'],
  worksBeforeUpgrade: [
    '查询、审计、备份和表决不受影响，各项时限照常计算。请安全管理员运行：',
    'Lists, audits, backups and votes still work, and deadlines keep running. A security administrator continues with:',
  ],
  asOf: (time: string) => [`数据截至 ${time}。`, `Data as of ${time}.`],
  signIn: ['登录', 'Sign in'],
  signingIn: ['正在登录…', 'Signing in…'],
  account: ['账号', 'User'],
  passphrase: ['密码', 'Passphrase'],
  selectFile: ['选择登录文件，或拖到此处', 'Select your login file, or drop it here'],
  otherFile: ['使用其他登录文件', 'Use another login file'],
  firstTime: [
    '首次在这台电脑上使用，需要您的登录文件。如果还没有，可由您本人或管理员用以下命令生成：',
    'The first time on a computer you need your login file. You or your administrator make it with:',
  ],
  remove: ['从这台电脑移除', 'Remove from this computer'],
  staysHere: (minutes: number) => [
    `密码和密钥不会离开这台电脑。${minutes} 分钟未操作将自动锁定。`,
    `Passphrase and key never leave this computer. The console locks after ${plural(minutes, 'minute')} without use.`,
  ],
  demoLogins: ['演示环境，无需密码。请选择身份：', 'A demonstration needs no passphrase. Sign in as:'],
});
