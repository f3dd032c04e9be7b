// The style sheet of the page. It loads no resources. The page's policy allows it by its hash.

import { paintRules, variables } from './palette.ts';

const layout = `
*{box-sizing:border-box}
html{scroll-behavior:smooth;scroll-padding-top:1rem;-webkit-text-size-adjust:100%}
body{margin:0;background:var(--page);color:var(--text);font:15px/1.55 ui-sans-serif,system-ui,-apple-system,"Segoe UI",Roboto,"Helvetica Neue",Arial,sans-serif}
code,pre,.seed{font-family:ui-monospace,SFMono-Regular,Menlo,Consolas,"DejaVu Sans Mono",monospace;font-size:.92em}
code{background:var(--sunken);border-radius:4px;padding:.1em .35em;overflow-wrap:anywhere}
a{color:var(--accent)}
.page{max-width:1264px;margin:0 auto;padding:20px}
.banner{background:var(--surface);border:1px solid var(--border);border-radius:14px;padding:20px 26px 18px;position:relative;overflow:hidden}
.banner::before{content:"";position:absolute;inset:0 0 auto 0;height:6px;background:var(--tone)}
.banner.good{--tone:var(--good)}.banner.bad{--tone:var(--bad)}.banner.info{--tone:var(--info)}
.eyebrow{margin:4px 0 14px;color:var(--muted);font-size:13px}
.verdict{display:flex;gap:18px;align-items:flex-start}
.verdict .icon{flex:none;margin-top:2px}
.word{margin:0;color:var(--tone);font-weight:700;font-size:14px;letter-spacing:.02em}
h1{margin:0;font-size:24px;line-height:1.3;font-weight:650;overflow-wrap:anywhere;text-wrap:pretty;position:relative}
h1 .claim,h1 .story{display:block}
h1 .capital::first-letter{text-transform:uppercase}
h1 .story{margin-top:6px;font-size:17px;line-height:1.5;font-weight:400;max-width:92ch}
.banner .warnings{margin:16px 0 0;padding:8px 16px;background:var(--infoTint);border:1px solid var(--info);border-radius:8px}
.banner .facts{margin-top:18px}
.next{margin:14px 0 0}
.next code{user-select:all}
.aside{margin:8px 0 0;overflow-wrap:anywhere}
.aside details{margin:2px 0 0}
.warnings>li+li{margin-top:4px}
.facts{display:flex;flex-wrap:wrap;gap:8px 34px;margin:0}
.facts dt{color:var(--muted);font-size:12.5px}
.facts dd{margin:0;font-size:19px;font-weight:600;font-variant-numeric:tabular-nums;overflow-wrap:anywhere}
.facts small{font-size:13px;font-weight:400;color:var(--muted)}
.below{display:grid;grid-template-columns:168px minmax(0,1fr);gap:20px;margin-top:20px}
nav{position:sticky;top:16px;align-self:start;font-size:14px}
nav ol{list-style:none;margin:0;padding:0}
nav a{display:block;padding:5px 10px;border-radius:7px;color:var(--muted);text-decoration:none}
nav a:hover{background:var(--sunken);color:var(--text)}
section{background:var(--surface);border:1px solid var(--border);border-radius:14px;padding:18px 24px 22px;margin:0 0 20px}
h2{margin:0 0 12px;font-size:19px}
h2 a{color:inherit;text-decoration:none}
h2 a:hover{text-decoration:underline}
h3{margin:22px 0 8px;font-size:16px}
h4{margin:18px 0 4px;font-size:14px}
section>h3:first-of-type{margin-top:4px}
p{margin:8px 0}
ol,ul{margin:8px 0;padding-left:22px}
section:has(>.part){padding:0;margin-bottom:8px;border-radius:10px}
.part{margin:0;padding:0 24px}
.part>summary{margin:0 -24px;padding:10px 24px}
.part>summary h2{display:inline;font-size:16px;color:var(--text)}
.part[open]{padding-bottom:18px}
section li{margin:4px 0;overflow-wrap:anywhere}
.lead{font-size:17px;overflow-wrap:anywhere}
.moment{margin:12px 0 0;padding-left:14px;border-left:3px solid var(--bad)}
.moment p{margin:0}
.frames{color:var(--muted);font-size:14px}
section .frames li{margin:2px 0}
.frames strong,.frames code{color:var(--text)}
.quiet{color:var(--muted);font-size:13.5px;max-width:100ch;text-wrap:pretty}
.folded>details{border-top:1px solid var(--border);margin:0;padding:6px 0}
.folded>details>summary{color:var(--text);font-size:15px}
.folded>details>summary strong{color:var(--bad)}
section>.further:first-of-type{margin-top:26px}
.violation h3{margin:18px 0 4px;font-size:15px}
.violation h3+ul{margin-top:4px}
.cycle{list-style:none;margin:12px 0;padding:0;max-width:56rem;position:relative}
section .cycle>li{margin:0}
section .cited>li{margin:6px 0}
.transaction{border:1px solid var(--edge);border-radius:8px;padding:6px 12px;line-height:1.9;display:flow-root}
.transaction code,.transaction mark{display:inline-block;line-height:1.5}
.transaction mark{color:var(--text);background:var(--tint);border:1px solid var(--tone);border-radius:5px;padding-right:.35em}
.transaction mark code{background:none;font-weight:700}
.origin{float:right;margin-left:12px;font-size:13px;color:var(--muted)}
.ww{--tone:var(--violet);--tint:var(--violetTint)}.wr{--tone:var(--teal);--tint:var(--tealTint)}.rw{--tone:var(--info);--tint:var(--infoTint)}
.process,.realtime{--tone:var(--fail);--tint:var(--failTint)}
.dependency{font-weight:700;font-size:13px;padding:1px 8px;border-radius:99px;border:1px solid var(--tone);background:var(--tint)}
.edge{position:relative;margin:0 0 0 22px;padding:10px 0 12px 14px;border-left:2px solid var(--text);font-size:14px}
.edge::after,.closed::after{content:"";position:absolute;border:6px solid transparent}
.edge::after{left:-7px;bottom:-7px;border-top:9px solid var(--text)}
.closed{padding-left:24px}
.closed::before{content:"";position:absolute;left:0;top:20px;bottom:0;width:20px;border:2px solid var(--bad);border-right:0}
.closed::after{left:15px;top:15px;border-left:9px solid var(--bad)}
.closed>li:last-child .edge{border-color:var(--bad)}
.closed>li:last-child .edge::after{left:-28px;bottom:0;width:28px;border:0;border-bottom:2px solid var(--bad)}
.columns{display:grid;grid-template-columns:1fr 1fr;gap:0 36px}
.columns:has(>div:empty){grid-template-columns:1fr}
ul.plain,.warnings{list-style:none;margin:2px 0;padding:0}
.guesses{margin:16px 0;padding:2px 16px 10px;border:1px dashed var(--muted);border-radius:8px}
.guesses h3{margin-top:10px}
.guesses ul{margin:4px 0}
.scroll{overflow-x:auto;overscroll-behavior-x:contain;margin:8px 0;border-radius:8px}
.scroll:focus-visible,a:focus-visible,summary:focus-visible{outline:2px solid var(--accent);outline-offset:2px}
.picture{display:block;height:auto;max-width:none}
.picture.fit{width:100%;min-width:820px}
.scroll:has(>.pinned){scroll-padding-left:9rem}
.pinned{display:grid;width:max-content;min-width:100%}
.pinned>*{grid-area:1/1}
.pinned>.row-names{position:sticky;left:0;width:0;pointer-events:none}
.pinned>.row-names>svg.picture{position:absolute;height:100%;width:auto;min-width:0;max-width:none;background:none}
.on-narrow{display:none}
.on-narrow .picture{min-width:100%}
.swatch{vertical-align:-1px;flex:none}
.legend{display:flex;flex-wrap:wrap;gap:4px 22px;list-style:none;margin:8px 0;padding:0;font-size:13px;color:var(--muted)}
.legend svg{vertical-align:-3px}
table{border-collapse:collapse;width:100%;font-size:14px}
caption{text-align:left;font-weight:600;padding:8px 0 6px;font-size:14px}
th,td{text-align:left;vertical-align:top;padding:6px 14px 6px 0;border-bottom:1px solid var(--border)}
th{font-weight:600;color:var(--muted);font-size:12.5px;white-space:nowrap}
td{overflow-wrap:anywhere;min-width:6.5em}
tbody tr:last-child>*{border-bottom:0}
.narrow{width:auto;min-width:min(26rem,100%)}
.pairs{max-width:60rem}
.pairs th{width:14rem;font-weight:400;font-size:14px;white-space:normal}
td.n{min-width:0}
.unseen{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%);white-space:nowrap}
.whole{white-space:nowrap}
.n{text-align:right;font-variant-numeric:tabular-nums;white-space:nowrap}
.badge{display:inline-flex;align-items:center;gap:6px;padding:1px 9px 1px 4px;border-radius:99px;font-size:13px;font-weight:600;white-space:nowrap}
.badge.good{background:var(--goodTint);color:var(--good)}
.badge.bad{background:var(--badTint);color:var(--bad)}
.badge.info{background:var(--infoTint);color:var(--info)}
.badge.plain{background:var(--sunken);color:var(--muted)}
.bad-text{color:var(--bad)}
.good-text{color:var(--good)}
details{margin:8px 0}
summary{cursor:pointer;color:var(--accent);font-size:14px;padding:3px 0}
pre{margin:8px 0;padding:12px 14px;background:var(--sunken);border-radius:8px;white-space:pre-wrap;overflow-wrap:anywhere;max-height:30rem;overflow-y:auto}
.command{border-left:4px solid var(--accent);user-select:all}
.command span{display:inline-block;max-width:100%}
.copied{position:relative}
.copied .command{padding-right:92px}
.copied button{position:absolute;top:7px;right:8px;font-size:13px}
.note{padding:10px 14px;border:1px solid var(--info);background:var(--infoTint);border-radius:8px}
.problems li{margin:6px 0;overflow-wrap:anywhere;white-space:pre-line}
.statuses.nemesis-log th:first-child{width:6.5em}
.cluster{display:flex;flex-wrap:wrap;align-items:center;gap:0 28px;margin:0}
.cluster>.picture{max-width:100%}
.cluster figcaption{flex:1 1 260px;min-width:0}
code.log{background:none;padding:0;white-space:pre-wrap;font-size:12.5px}
.tools{display:flex;flex-wrap:wrap;gap:8px 10px;align-items:center;margin:4px 0 10px;font-size:14px}
.tool{display:inline-flex;align-items:center;gap:8px;white-space:nowrap}
.tool,.tool select{min-width:0;max-width:100%}
.tool.wide{flex:1 1 330px;min-width:0}
.tool input[type=search]{flex:1 1 auto;min-width:0}
.tools input,.tools select,button{font:inherit;color:var(--text);background:var(--surface);border:1px solid var(--border);border-radius:7px;padding:4px 10px}
button{cursor:pointer}
button:disabled,button[aria-disabled=true]{opacity:.5;cursor:default}
button:hover{background:var(--sunken)}
:is(button,input,select):focus-visible{outline:2px solid var(--accent);outline-offset:2px}
#explorer-timeline{touch-action:pan-y;cursor:grab;user-select:none}
#key-view [data-op]:hover>path:first-of-type{stroke-width:3}
#key-state{min-height:3.1em;font-weight:400}
[hidden]{display:none!important}
#explorer-table .scroll{max-height:26rem;overflow-y:auto}
#logs .scroll{max-height:36rem;overflow-y:auto;position:relative}
#logs th:last-child{width:100%}
html[data-ready] #whole-run .scroll{touch-action:none;cursor:crosshair}
html[data-ready] [data-over-time] svg{cursor:crosshair;user-select:none}
.brush{fill:var(--accent);fill-opacity:.18;stroke:var(--accent)}
#range-bar{position:fixed;z-index:1;bottom:12px;left:50%;translate:-50%;display:flex;gap:12px;align-items:center;padding:5px 6px 5px 14px;white-space:nowrap;font-size:14px;font-variant-numeric:tabular-nums;background:var(--surface);border:1px solid var(--accent);border-radius:10px}
[data-op]{cursor:pointer}
.selection:empty{display:none}
.selection{margin:6px 0;font-weight:600;overflow-wrap:anywhere}
kbd{font-family:ui-monospace,monospace;font-size:.9em;border:1px solid var(--border);border-bottom-width:2px;border-radius:4px;padding:0 .35em;background:var(--sunken)}
.downloads button{margin:0 4px 6px 0}
footer{color:var(--muted);font-size:13px;text-align:center;padding:4px 0 12px}
@media (min-width:641px){.n+:not(.n){padding-left:10px}.statuses th:first-child{width:30%}.statuses th:nth-child(2){width:9.5em}}
@media (pointer:coarse){
summary{padding:8px 0}
button,.tools input,.tools select{min-height:40px;padding-left:12px;padding-right:12px}
nav a{padding:9px 12px}
}
@media (max-width:1000px){
.below{display:block}
nav{position:static;margin-bottom:16px}
nav ol{display:flex;flex-wrap:wrap;gap:6px}
nav a{background:var(--surface);border:1px solid var(--border);white-space:nowrap}
}
@media (max-width:640px){
.on-wide{display:none}
.on-narrow{display:block}
section .scroll{background:linear-gradient(90deg,var(--surface) 12px,transparent) 0/28px 100% no-repeat local,linear-gradient(270deg,var(--surface) 12px,transparent) 100%/28px 100% no-repeat local,linear-gradient(90deg,var(--edge),transparent) 0/12px 100% no-repeat scroll,linear-gradient(270deg,var(--edge),transparent) 100%/12px 100% no-repeat scroll}
.page{padding:10px}
.banner{padding:16px 16px 14px}
section{padding:14px 16px 18px}
.verdict{gap:12px}
.verdict .icon{width:36px;height:36px}
h1{font-size:20px}
h1 .story{font-size:16px}
nav ol{flex-wrap:nowrap;overflow-x:auto;margin:0 -10px;padding:2px 10px 8px}
.picture.small{width:100%;min-width:480px}
[data-over-time] .picture.small{min-width:0}
.pairs th{width:9rem}
.columns{grid-template-columns:1fr}
.facts{display:grid;grid-template-columns:1fr 1fr;gap:10px 14px}
.facts small{display:block}
table{width:auto;min-width:100%}
.stacked,.stacked tbody,.stacked tr{display:block}
.stacked caption{display:block}
.stacked thead{display:none}
.stacked tr{border-bottom:1px solid var(--border);padding:8px 0}
.stacked td{display:flow-root;border:0;padding:1px 0 1px 126px;text-align:left;white-space:normal}
.stacked td::before{content:attr(data-label);float:left;width:118px;margin-left:-126px;overflow-wrap:anywhere;color:var(--muted);font-size:12.5px}
.stacked td:empty{display:none}
.statuses .stacked tr{display:grid;grid-template-columns:minmax(0,1fr) auto;column-gap:10px}
.statuses .stacked td{padding-left:0}
.statuses .stacked td::before{content:none}
.statuses .stacked td:nth-child(n+3){grid-column:1/-1;color:var(--muted)}
.stacked .whole,.sides .whole{white-space:normal}
#logs table,#logs tbody{display:block}
#logs thead{display:none}
#logs tr{display:flex;flex-wrap:wrap;column-gap:12px;padding:6px 0;border-bottom:1px solid var(--border)}
#logs td{padding:0;border:0;min-width:0}
#logs td:last-child{flex-basis:100%}
.sides table{width:100%;table-layout:fixed}
.sides th{white-space:normal;overflow-wrap:anywhere}
}
[tabindex="-1"]:focus{outline:0}
.scripted,.on-paper{display:none}
@media screen{html[data-ready] .scripted{display:block}html[data-ready] .scripted.inline{display:inline}}
@media (prefers-reduced-motion:reduce){html{scroll-behavior:auto}}
@media (forced-colors:active){
svg{forced-color-adjust:none}
.picture{background:var(--surface)}
.badge,.note,.guesses,pre{border:1px solid CanvasText}
.banner{border:3px solid CanvasText}
}
`;

/** Print has what the screen has, without the controls. Whatever it leaves out, it names. */
const print = `
@media print{
body{zoom:.7;line-height:1.3;background:var(--surface)}
.page{padding:0;max-width:none}
nav,#saves,.tools:has(.tool),button,.scripted,.on-narrow,.strips+.scroll,#whole-run .scroll{display:none}
.on-paper,.on-wide{display:revert}
.quiet{max-width:none}
h2,h3,.violation h3{margin:8px 0 4px}
#range-bar{position:static;translate:none;display:block;margin:4px 0;white-space:normal;font-weight:600}
li,p,ul,ol{margin-top:2px;margin-bottom:2px}
.below{display:block;margin:0}
section,.banner{border:0;border-top:1px solid var(--border);border-radius:0;padding:8px 0;margin:0}
.scroll,#logs .scroll,#explorer-table .scroll{overflow:visible;max-height:none}
.picture,.picture.fit{width:auto;max-width:100%;min-width:0}
.pinned{width:fit-content;min-width:0;max-width:100%}
.strips .picture{margin-bottom:8px}
pre{max-height:none}
h2,h3,h4,caption,#explorer>:first-child{break-after:avoid}
tr,.picture,.facts{break-inside:avoid}
.cluster{display:block}
.cluster>.picture{float:right;width:210px;margin:-60px 0 0 16px}
.cluster ul{display:flex;flex-wrap:wrap;column-gap:28px}
.guesses{clear:both}
section:has(>.part){margin:0;border-radius:0}
section:has(>.part:not([open])){display:inline-block;width:24%;vertical-align:top}
.part:not([open]) h2{font-size:13px}
.part{padding:0}
.part>summary{margin:0;padding:2px 0}
details{margin:0}
summary{color:var(--text)}
details:not([open],.tests details)>summary::after,#whole-run h3::after{content:" (not printed)";color:var(--muted);font-size:12px;font-weight:400}
#whole-run h3{margin:0;font-size:14px}
.tests details::details-content{content-visibility:visible}
*{print-color-adjust:exact;-webkit-print-color-adjust:exact}
}
`;

export const style = `:root{color-scheme:light;${variables('light')}}
@media screen and (prefers-color-scheme:dark){:root{color-scheme:dark;${variables('dark')}}}
@media (prefers-contrast:more){:root:root:root{--muted:var(--text);--border:var(--text)}}
${layout.trim()}
${paintRules()}
${print.trim()}
`;
