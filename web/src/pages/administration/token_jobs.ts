// What a connected system does, and the routes that its token needs for that.

import { defineWords, isKind } from '../../core';

type TokenRoute = { name: string; roles: string[] };

const jobWords = defineWords({
  hospital: ['医院信息系统', 'Hospital system'],
  policies: ['保单业务系统', 'Policy system'],
  logs: ['调阅日志上报', 'Access log sender'],
  reading: ['只读查询', 'Read only'],
});

export const aboutJobWords = defineWords({
  hospital: [
    '上报出院、窗口结算、补交材料，查询就诊和理赔进度。',
    'Reports discharges, settles at the counter, adds documents, and follows stays and claims.',
  ],
  policies: ['办理参保、登记保费，查询保单和理赔。', 'Enrols persons, records premiums, and follows policies and claims.'],
  logs: ['上传调阅日志，以及患者、员工和就诊名单。', 'Sends access logs, and the lists of patients, staff and visits.'],
  reading: [
    '查询其角色可见的理赔、保单、账目等，其中含个人信息；不能办理业务。',
    'Reads the claims, policies, accounts and other lists that its roles may see, with personal data. It changes nothing.',
  ],
});

export const jobFormWords = defineWords({
  jobs: ['业务权限', 'Jobs'],
  chooseOne: ['请至少勾选一项业务。', 'Select at least one job.'],
  others: ['如需其他接口组合，请使用命令：', 'For another choice of requests, use the command:'],
  lacksRole: ['该系统的角色不能办理此业务。', 'The roles of this service account do not allow it.'],
});

export type Job = keyof typeof jobWords;

/** `main`: the job makes no sense without it. */
const JOBS: Record<Job, { kinds?: string[]; main: string; routes: RegExp }> = {
  hospital: {
    kinds: ['hospital', 'pharmacy'],
    main: 'POST /v1/discharges',
    routes: / \/v1\/(discharges|drafts|counter|inbox|stays|rejected-stays|claims|fhir\/ClaimResponse|tasks|feed|status)(\/|$)/,
  },
  policies: { kinds: ['insurer'], main: 'POST /v1/policies', routes: / \/v1\/policies|^GET \/v1\/(claims|feed|status)/ },
  logs: { kinds: ['hospital', 'pharmacy'], main: 'POST /v1/accesses/*', routes: / \/v1\/(accesses\/|visits$)/ },
  reading: { main: 'GET /v1/claims', routes: /^GET |\/_?search$/ },
};

export const jobName = (job: Job) => jobWords[job];
export const jobsHere = () => (Object.keys(JOBS) as Job[]).filter((job) => !JOBS[job].kinds || isKind(...JOBS[job].kinds));

/** Of the routes that take a token, those of the job that these roles allow. None if the roles cannot do the job. */
export function routesOfJob(job: Job, all: TokenRoute[], roles: string[]): string[] {
  const { main, routes } = JOBS[job];
  const allowed = all.filter((one) => one.roles.some((role) => roles.includes(role))).map((one) => one.name);
  return allowed.includes(main) ? allowed.filter((name) => routes.test(name)) : [];
}

/** The jobs that a token can do in full, and its other routes. */
export function jobsOfToken(given: string[], all: TokenRoute[], roles: string[]) {
  const jobs = jobsHere().filter((job) => {
    const needed = routesOfJob(job, all, roles);
    return needed.length > 0 && needed.every((name) => given.includes(name));
  });
  const explained = jobs.flatMap((job) => routesOfJob(job, all, roles));
  return { jobs, others: given.filter((name) => !explained.includes(name)) };
}
