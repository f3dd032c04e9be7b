// `faultline-capture`, the binary built from native/ that copies a node's outgoing packets.

import { NativeBinary } from '../../harness/core/process/native-binary.ts';

export const faultlineCapture: NativeBinary = new NativeBinary('docker/capture', 'faultline-capture');
