// Recorded by scenarios/testdata/record-data.mjs. Never change it to make a check pass.

import type { EarlierData } from './earlier-data.ts';

export const format4: EarlierData = {
  writtenBy: '0.9.0',
  flags: ['--cluster=earlier'],
  steps: [
    { request: ['GET /registers/early'], expected: { value: null } },
    { request: ['GET /registers/json'], expected: { value: { a: 0.5, nested: [1, null, 'ü😀'] } } },
    { request: ['GET /registers/list'], expected: { value: ['a', 'a', 'b', 'c'] } },
    { request: ['GET /registers/sum'], expected: { value: 12 } },
    { request: ['GET /registers/absent'], expected: {} },
    { request: ['GET /registers/deleted'], expected: {} },
    {
      request: [
        'POST /txn',
        {
          then: [
            { op: 'read', key: 'early' },
            { op: 'read', key: 'list' },
            { op: 'read', key: 'sum' },
          ],
        },
      ],
      expected: {
        branch: 'then',
        results: [
          { value: null, version: 0 },
          { value: ['a', 'a', 'b', 'c'], version: 4 },
          { value: 12, version: 1 },
        ],
      },
    },
    {
      request: ['POST /registers/list/append?session=1&sequence=2', 'a'],
      expected: { appended: true, length: 2 },
    },
    { request: ['POST /registers/sum/add?session=1&sequence=3', -3], expected: { added: true, value: 7 } },
    { request: ['POST /registers/sum/add?session=2&sequence=1', -3], expected: 'unknown-session' },
    { request: ['POST /registers/sum/add?session=3&sequence=1', -3], expected: 'unknown-session' },
  ],
  files:
    'W39XQUQFoxlwFKYbexYX4ydiCUschIyReC7E8/69VXVuCJ1VhLcfjup+Zpibx/2CXRiRS+39pX2e7t5N90yQEAicUouZ/0Lzdv9WnftBOlr714TfBUnouAhNGwBQ8nZm9oJ8QVZEs/vvOFyiV0dIzl4JrAiwS6MKrP7/5WvZm6qMqf+gjjS+wj7EkKbhTSsGofVt3LrdR1phmO4H++UvTVhrmIb7lB51eGrr0UjnmJ1OSQnx/JTGtC0YT14hGr/W5bhvYNED2Qo+lkzofO72uqwI4r3ilCbwwVLkEO2WsmEcXh4/2Q0MnhL25/3JMA1f7pzs7K9HOYapmlgTOtks+PNMu2oELZhwC6NE3HxD3u2cWyUz5XvjY4cPRgN8GMcwnCxFHlaU4pdp1mc36vtS6XklmCsIHdZ5tQKYktlAO7N/r1Axxo0QPterx2Aq9DiNI7R5QTdPW5YRguLm/KyxCPh07T5SvvihmNLEkflYnvSym7nWG8Hmp3R8UsnJ2X3dnZrXd0qbFKAVxqxtU5sRZV4eDm7H2G9w8IaCDiBVW5A0Oe22n3OsQcVGoOi/sPthG/YAIA58KmVvbBDh/Qr2oikNTQrjJJHgrF/nvui3Vz97jskBtwMwhKurXco7qCPPJL1ygTU7s0MU73XB6J8tmfUxD2KSjqtHFyxwkW+NrxJP6WZg1pNSfkxJncjeeQTwa6yEfqRbCDxZlGkeSgegj0qqd3Yxw+xdPHL1uxnRKneG0UPgdURSnNOZCBsQ6bAFKR9EHOOzAIhn5WC3IThGHbtBHD2BKh3FlcFRDqrlFSg49uC1v86rpxCaWOzAW4jiEVZxNa/zVyLpX4RKKFlfoz9IhaJpNzxivMD55SsmL35uTcf1ExuQPAtYsYjLH/akttg6LjsLGPdw4GEH3iUYWzPr9cr42ZfRT13cNZ1eWb9LLwo/tLk1nxvVvzi+GWA2KYYrk7Ur/4OjmV3H6b/l/WcYsQcIU1KkpK3zdmIuXkseywPFkXIW0pkD7EclcN97EGZWe1cEoTBJ+ekFeB/J76ne2fmUafaBsataWLAjDhF9Waaz3mha4vgJwgkN2xWm5YC8N8MNYbLRx/hY+uKWhEQ2GbZsjNQ+mg8pbYX0xlL2WnRxwW6snoWIOVLzPsfVMhBVBPi+DzWhnxcik3Vg06TzYaQhhRoSdsUlrHiSEbLw3qZxI7+wRI6c4MUALri6wd9PpYDUic/7CfOzEtucMD+0KFH63UCoq5xGQYxuwJDXWwylae4Dk5ezHR/Aty64OIzsD1kEBunhpZ8tJMovW66lk9n54CyEyTWWsssapT+3idwKapSJ0AGi3wgu/FtocNR0KUy5SIiHzMUo6PEOVgR0cCJgQ/XbhWERDAV1Aw9S9i5gA42QhveJc+fOJnqT0q87yfaLznrWHEIMO4aO2pgyPOfUCdjZkU5LT/E99OJcXAHY0q0X+VgwOV/yF0lOnYHZTtJTPPw6IFIH6n6tM8Er6MFdD05kF6T8n5ppjDCBWaEpEdk70vHAneg6MPfrTQzHYREcfx3j0y5jlGuhYmtZ5PZUCouL1L+FFX0HwkvMDm4U+KREiPWJw0HKLuU0bGWGxMotdPGPG9TECBz9WXfClwDsfNM2zeDPWoScrHZl/xZ3HHTGu0L/jyUe1Ly6gnxJgnKuTHy2zJX8LJX6znXg83xmO6B2L27WTL6gAbf3LCMay72p7f1dcipT+mEPnoXAHCXPyj6Uv5ON82uUBCE21F+7ELJaaxWNSuecHTm9jsIoqefoRDxoNim3IXKVXQXTh8KNfpBkiBNz+0smsleJAnzaMwGOEAu0fRNIrWXe/A1J6OwYkX2R14cavZeBA8rbsFCP/lBZjxPvAEzdzWEcTno/O8/BmiyAE9jNtHmOdfsSc2vQuZDLudRea0qjOYynqWmftgTfXKwRGTt461P0QGva2hMZcsG5asH5mk8QWYWdtjETeX8shtIrPt5bPAi1dsIXatM9dOkEUPItt3TFr6pPbKpYyd9+ROJpyXilIziV3CzyJENvVTilTYGE5SGIYAs7eNoFjiJrHYc9JbcHBUg/st8XPlIIRck004PFSQwZ/RfTFPtTkciIe2Y6JuE8KiBcnB6+TOLB5syDI+0IdS3kcZ5D0738wtGZUhljrrgsKY33Kb14traOMGkQu2vCjOWH1lpcOmCMAGizaefBIFCje4sUNTsdiZdg2Q+VuZjQgErMFJdW0sjWaRGkRvJg0bNFb8tilgLUQigmAdVNXochRip2jJi9Hu9gpJhry33sai621wLdhJIJFu1xvjj31bNzeh02lv/QQg6+IXPJkHHJmLxegsUtgL1dbBGzhVJTytXww2BuyuYwY3A4Niqk4DHHQUb4LE+R5QN91YMXQAE9R80ydtxVsxSqexjptBSfdj7gCGaF+wXt2ZN+7tc8pWSQXOdsogVGvywpbSl79Xw7H7ZxWBGN20E0vynT5X8qWrAYyFNMMK1YtCaU3gQLSity3YzId6fcKQCP+ytH9nEra4XatcEV5XN8msR3ALlML0Jy/5E0iCN810o1G2P3UeJPST/Ccg2WSmTuGtVZ28pDEDaXm4noXHfTo/5sRekWbj8tMJYKfvZco1nXSvPkuLl5fOX/jyJ4Ln9JQQDdMmq4sf+q0EQ+LETTbT61VlOIrmYLonTxNeS3VqfRL9EscaTUtkAt7jVgBE2/9DNwBqz4XFLHsbm/QWUWzR3XaDeO/1kq5gRh0Srn0JzjgDoZ/1SYVz78VtSXpsNcRSbTkIfie5RpmLnkIMLl5nCfHwv+Cf2Akrv5jIq3JhyU/MjT7J2RsTL+GArvm57kHjrThmIN7FiFzHVTufZzedRYuBtLlNzBNj+od4XZYsMawTZxTnQYJtwNSn51Tuf0jQXLRbUclPsflX92Z1Cr8g4zDjmuJlL2yFzNYwjOzZOk2XXlnSjTKH+l9gF4XVyeNtUE49cXDFbe5pYccwRvfd2TEE4ShDrdQ7ryWtzne6w7KUm9kKyaXXH/FgDRPSOEkC6XIko199kWvD+MZHeupslGVSVbnu7gAENdyuB4SrRy3AAAABgbOyBik7n7wK1kRMfcHHcTQ064clZsF7cdtOb3Gbr8vQZ20RsDtloRBIvYe65Cfym85g825W9W5O0kyIktfWXdf29C7VxKyXdDlHtELKhEOuyv0t9lMYwGFbMJqu8k+/nbCIV1jJQ8WDigLMJJsPrArcShbKX/nm9wYMFy5yvTfkv6R1RuSCNNf/J/VbrXo8JXEzj8dur0sFFNZKMmv7KrdEuICa1A+bWNB3GLth2ZwRdy2bc2Nu6lvHJTiPX6Nw/hSa1XK33a6IpQ5Sfo8ivylRsP3Fecypd0tA82M/fQnOfIIPFM15RZPuKu70QI4q7Maloj5/9J1/dQqEqzYE2OIiZsHjd4gTBqcgSNeVznVw3UUkEzjH/gSTqxj+Fh9R89OfdNT8XVCfl3f7rCI9WQk/fgBW0urONBMxI2f9hixWeqKV9sLJfpUa04HCw4QIFgp1C+yz59vqM0WK5bQ8KO1MdyFeS9YOXZh3WlrCI8cYYLKJrHUP5D0lJXE7dWucbxL9Q+ADJa9eTC+9ep9U6O1aUZIawIEE0sJ24b',
};
