// @ts-check
export class LiveScene { /** @param {HTMLElement} a @param {string} b @param {(us: number) => void} c */ constructor(a,b,c){ void [a,b,c]; } close(){} }
