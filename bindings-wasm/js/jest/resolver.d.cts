/** Resolves podstripe's entry points for Jest. Set `resolver: "podstripe/jest"` in its configuration. */
declare function resolve(
  request: string,
  options: { conditions?: string[]; defaultResolver: (request: string, options: any) => string },
): string;

export = resolve;
