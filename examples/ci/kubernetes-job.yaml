# Create the ConfigMap with: kubectl create configmap scenarios --from-file=mine.toml
# The claim must be ReadWriteMany; a replacement pod resumes from it.
# backoffLimitPerIndex (Kubernetes 1.29 or later) lets the other shards finish when one fails.
# exec makes the hunt receive SIGTERM, which the shell would not pass on.
# Set --jobs or a CPU limit: with only a request, a pod sees all processors of its node.
apiVersion: batch/v1
kind: Job
metadata: {name: hunt}
spec:
  completions: 5
  parallelism: 5
  completionMode: Indexed
  backoffLimitPerIndex: 3
  podReplacementPolicy: Failed
  podFailurePolicy:
    rules:
      - action: Ignore       # preempted or drained: resume
        onPodConditions: [{type: DisruptionTarget, status: "True"}]
      - action: FailIndex    # a finding or bad input: a retry would say the same
        onExitCodes: {operator: In, values: [1, 3, 4]}
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: hunt
          image: registry.example.com/logquake
          env: [{name: LOGQUAKE_SHARD_COUNT, value: "5"}]
          command:
            - sh
            - -c
            - exec logquake hunt /scenarios/mine.toml --seeds 1..20000 --jobs 2 --out "/results/$JOB_COMPLETION_INDEX" --resume
          resources:
            requests: {cpu: 2, memory: 5Gi}
          volumeMounts:
            - {name: scenarios, mountPath: /scenarios, readOnly: true}
            - {name: results, mountPath: /results}
      volumes:
        - {name: scenarios, configMap: {name: scenarios}}
        - {name: results, persistentVolumeClaim: {claimName: hunt-results}}
