// Recorded by scenarios/testdata/record-data.mjs. Never change it to make a check pass.

import type { EarlierData } from './earlier-data.ts';

export const format3: EarlierData = {
  writtenBy: 'b569b00',
  flags: ['--cluster=earlier'],
  steps: [
    { request: ['GET /registers/early'], expected: { value: null } },
    { request: ['GET /registers/json'], expected: { value: { a: 0.5, nested: [1, null, 'ü😀'] } } },
    { request: ['GET /registers/list'], expected: { value: ['a', 'a', 'c'] } },
    { request: ['GET /registers/sum'], expected: { value: 7 } },
    { request: ['GET /registers/absent'], expected: {} },
    { request: ['GET /registers/deleted'], expected: { value: 1 } },
    {
      request: ['POST /registers/list/append?session=1&sequence=2', 'a'],
      expected: { appended: true, length: 2 },
    },
    { request: ['POST /registers/sum/add?session=1&sequence=3', -3], expected: { added: true, value: 7 } },
    { request: ['POST /registers/sum/add?session=2&sequence=1', -3], expected: 'unknown-session' },
    { request: ['POST /registers/sum/add?session=3&sequence=1', -3], expected: 'unknown-session' },
  ],
  files:
    'W2ZvAcCZGNuI2A6NPTeGIpDArqr6/DLmIS76IhmcW8j1ajbg+dyRP6BuqbTgqAUA97eala8/99oqmGupM5eSY0bY1YG+zAZwHLP/h+R/v9ZbgDqTsAMSGlDTC4JE47D7ndv9gXsmNPkBxPteJg3pSZbYoduVqIAdl19lQiT8KgvIEmhmFtiXsXyJR6nec8onIV5IN9663ZJuhW48d/wLTlnNrRy7M/E1j4ZGuqdzzKwTROJ5pKeflavjKxQL15Ju9g1cP5QyYKNTqFRRykWHMngPg4w+WAiofTyou77bN/Gh2Bdeeb0MjIFYkbzuk/21IRjrorPeWaeg3PBkhRR0wxQGH6sajAE/hKBgUDWkAL4qCEDdwSrvdYfZg8JpW153Y/fyi62l1VfxJ8mlGMagn9X8n3a0aCCoHtCGgsX5p5yN6Vknh0zx9N/j9AkP+vKhDCHFObd+FTEnKGJ/qE0M/Ea+ePiUkUqV57JatRR7V4NkOTef4rK48WQ7p4NuQ9D7roMI30q+d8Uhi1O3cMgU80EjjoAPVc8k7V9uZAw2uFPF/bCsm6mdmpmTe3l19FonZPFw5t/U5OBcbq2su3DrT3O270C9vBVE+r7RX+Oo0Jo+IBfzLgqYexr/jxKsDRaxBdPrb6OgxvMAJPa8iDjVTPzDY+RedEludsKDWLBbfpeQ98u/l1nzdywI8r4jV8rLuNlYt2onKK4AK3jO8lAhsvvw+L69kZV3yEngyuA42ASRt5Lu+DJx8s9MHz+K+KqWkYkd6r9jyJ3YxvUXNmZDPnIRZ2mZk/WcuQ+tFa8z3zPUyZYFaxJRfm2TE/TpDk+ACMrnRIgFFMX5MBEPCo2YdwHArqU9Ga3KUqKJH8qiB69kth7Cq8tEABm5vJEJ1rtQKF/VV60l6fTZhwtFlnueZkf9kGWpJV3BhN34BNCL1ni5Yfdi3nj78yOR6ZLUGtFNXTAuxj2DZoPo6xk15vfbvlsvAvo97Tn14S6kOHQm3WapuB5/lvqwE/L8HxKSDrIvikqWtA1HY78kI6iD884W3FadwlA/naxySx4n7EONdYKophg6H9h/Lkeae/N0eSa5CG7XQ+7Ct/qeGhu8sLTvXwZEuHGFXZ6PZ5K81ehmS4xTIo/Z1sM6On8uCI/TcVdktjjJjmZtnAsh0MsA/UnNt4RR64DeS3XzKmPQWjb6n2yho+6dMfv8Y7RSymy+hrm6oA/dXgTzFqo5ZcHYJNHsfdykDzVhuSxYVNfTW1GqRrSKiDC9HdpTBJWKODJyr8QedqEFfn/qvhFANObAlgmL9pO2lNIpL/sR7UWwtZ5EPqQh9Ak1L+3urvgXBLXb6mU8FG0RwFFatrn2aXyzkheGgsXLy4NC9VmJwdJ3O5HccqUqsf/BRTBloZ+7pNJgMSXg0NLlgwCdidAHbFSM6P/N0jvdDCiM2iuujFOlYTSdFpceG6YQsKl4AgzGgFf3ay910H+194WiiCYQDlFZIdQnZu/fdP2kR3XOehBp8Jz6xrxgY0nzuVM/YH9HnJMp9Meg2LraxiDbF2TsVO0ttK+lVHQ9qS8mmA97+GVANH2oRo0GvY+ke3c5eDlbE3Fbcw0eMjR3xbjgl48RXYm299PoGkzw56HCO331jYv4s0aw2ptFIZ69sXDjLIRTdH0IrjEaf0vARxA+di8fbyKH2lHDKZoicPHz3y7FhFIEH/wmxoQ/UpB+jWTqBY94UINrO1OEY+43u8j0LYkYL6eQulGnvPDj/voSqRFAeTu7vrtalpsNo7EOwIHZF0yZ0Mf0w6zRFpcbumiKU8FS16u5dxNDc/0MRDtu2HzIJWARnEEa83SxGhF07OZva7qCxrzgsGYz0Zy2ImPbBZsr49/UdfFtDwFH8Q7i/+8FPd7LDeQk+P7N/7so8jL7JARJM0nGbEQtxExSJgPdrPKqNubub60B+KrfWZxe2de0WkdnU+yd0/2+4gYC/+5MmRpbeKZqpq4WBCn9C+YpN24bhXQ/WzazxZu2CahUwgOspp6gRxmEr/N9P01OH2bJPlqVi8eYCrZG+jPBdJVaIjDUzsgx9xP2p1RrbAtgjACok6o/w/M0LVossFKlFKYPhj6j3mcVKpgck4mtZlNY3zxD1ALfGmar6HRuqmW7qoaQFUnsVhwMvsEGOEJUrpcD5DhCbdhzrqSsl5JhUSEnA4172HuX/Ph2w6jFy3BnLKTgKnqfEyRsCU2qPhi+GXhnvneISUMuJFR586ySeoI1pPV42Zn8vug4kCDu8oTq4mmsBx5Q/vSFE5X0S3UKIhUEGFHoV/D89PNhpXFe+Pb1sgHEPzX3EFuJ2gaMS1Ipk4Oa8+LRdysC4PcR9c9YKk1YDM57AGeHBtWrhjNYWtikAvH64LZHuEpwbl5pWRcSBD/DTZoUvipwR5tJ+Iyi2OslMcVwfkIwkU+SYhURXysCgeNnSXviiQQSHxISEP53UvJHrjkIfCkgwO+BrZO18qnNNigBoCHZf3v0r4g8qEwxJAYkbHzpvwGJha/EKQgSf0HH2LnhVSp2qpxOl2H1scsVOHxIASD8TCvLuie3cTqHsMe/sW0VAIbPJCFA/F96MWKppZrY8e5vKHtK5BHWlpwPOUvhv5PkBqqxCfv4ew5oIa4mHmCaskQ2UMYfVZAY7T+gFjD25qWtIWfIwe1tLGIh40MPBIr/jxsXtjqQhncqFY6VScdS+wbPhI+v/VhKd5KmNN5BAo1LccPIVgaW/318vn/D7wv6c3r5u5xDJY/DoeXzsAEyP1dGgPAqElw+qcCGyv/W0I7P/1eSKdrC9wJ7CRK8RZ0EkADzY6D9NsN6OsbRG2Ocw2DNUEJ4hSDu4gZysYx/bfe+tRsh8YYkbLh8Ljto/ntCCGaUT2J3FMazCD+S7loyL3PIHej88UMD2L8sfH1V1PSSAQAANrwGFV4PAv+QxaIvzgAu2WbrlPEs/ifh4ge47qPWP4GoVBDqa63BR+oL++7hlZkVGEGLu1RhiXCv+pFvRYi59KwTYMV/64o/OZsNuIMQVPfim+VXSIOM1/AGcnxmavQgcAOMJ87AiZddtgQFxBcCi+diEmJ8tsSjH1GWRMSQtTp3yHaFFw/Rna9J7/bd2ROvjDypXDH9z/9Miuy0jR2fwPTddOsc7+jwkJDjwmfYeJbq6jMDKYi+tV2ZuaVCwdsMe/E4IgEiPApCg/+FTzUBrRW4KW1WGgOjHVUQnLdyzF16ocxB8OAVBdmo8Cs32TTb5zjEA0yUJd5+1nANJAblQJvvGYN9QT9On4vrWAS8NSnC7r6/LY2y3SXUoO0XAosB/H7Ak5GRf+ikPTn1hPiNG9cO+5i4EwYHn/j+z8Tj1+IoJjxXogMM/48DwNYe/20HDOM/ZJZMhOa1rQO7c/ce9fCJyRIiwzPOgIf/A20SwA6T7DIifApfj95j6lobxKCD8RXHAQ==',
};
