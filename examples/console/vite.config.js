// @ts-check
export default { build: { rollupOptions: { input: ["index.html", "retire.html"] } } };
