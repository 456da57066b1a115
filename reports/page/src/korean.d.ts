// catalogue.mjs makes this module from reports/locales/ko.po. Each export has the entries of one msgctxt.
declare module "korean" {
  type Entries = Record<string, string | undefined>;
  export const event: Entries;
  export const state: Entries;
  export const subject: Entries;
  export const value: Entries;
  export const report: Entries;
  export const scene: Entries;
  export const playground: Entries;
}
