# Each pod runs one shard in Faultline's image, and the last one to finish merges them into
# /results/report/fuzz/latest/report.html. The job fails unless that verdict is valid.
# Add your adapter and configuration to the image under /work, and use an empty volume that all pods can write.
# For a gate, replace "fuzz" with "gate", and drop --for and --corpus.
# To simulate a store's own image, the pods need the SYS_ADMIN capability.
apiVersion: batch/v1
kind: Job
metadata: { name: faultline-fuzz }
spec:
  completions: 8
  parallelism: 8
  completionMode: Indexed
  backoffLimitPerIndex: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: faultline
          image: faultline
          resources: { requests: { cpu: 500m, memory: 1Gi }, limits: { cpu: 2, memory: 4Gi } }
          command: [sh, -c]
          args:
            - |
              shard=$((JOB_COMPLETION_INDEX + 1))
              faultline fuzz --for 1h --shard $shard/8 --corpus /results/corpus --out /results/shards/$shard
              touch /results/done-$shard
              [ $(ls /results/done-* | wc -l) = 8 ] && mkdir /results/report || exit 0
              exec faultline merge /results/shards --out /results/report
          volumeMounts: [{ name: results, mountPath: /results }]
      volumes:
        - name: results
          persistentVolumeClaim: { claimName: results }
