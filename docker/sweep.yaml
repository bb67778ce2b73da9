# A sweep on a Kubernetes cluster (1.29 or later), as an Indexed Job: each pod is one shard. Push the image from
# "docker build -t glomers -f docker/Dockerfile .", put its name and your command below, and then:
#
#   kubectl create -f docker/sweep.yaml
#   for pod in $(kubectl get pods -l job-name=sweep -o name); do kubectl logs "$pod" >"${pod#pod/}.jsonl"; done
#   glomers merge sweep-*.jsonl
#
# A pod that found an anomaly (status 1) is done; a pod that could not run is repeated. The new pod prints the old one's lines again,
# and merge counts them once.
#
# By default a cluster keeps only the last 10 MiB of a pod's output. Each pod therefore runs a fixed share of 200 seeds of every
# test, which prints less than half of that. For a longer sweep, raise --seeds, completions and JOB_COMPLETIONS by the same factor.
# Do not use --budget instead, because it does not bound the output. If results are lost anyway, merge names the missing ones.
apiVersion: batch/v1
kind: Job
metadata:
  name: sweep
spec:
  completionMode: Indexed
  completions: 40
  parallelism: 8
  backoffLimitPerIndex: 3
  podFailurePolicy:
    rules:
      - action: FailIndex
        onExitCodes:
          containerName: glomers
          operator: In
          values: [1]
      # Evicted, preempted or drained: not the pod's fault
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: glomers
          image: glomers
          imagePullPolicy: IfNotPresent
          # kubectl describe pod shows the remarks, so that the output has only lines of JSON
          command: [/bin/sh, -c, 'exec /opt/glomers/target/glomers "$@" 2>/dev/termination-log', glomers]
          args: [simulate, all, --seeds, "8000", --json, --shard, auto]
          env:
            # The same as completions above, which a pod cannot see
            - name: JOB_COMPLETIONS
              value: "40"
            # The JVM's default heap is only a quarter of the memory limit.
            - name: JAVA_TOOL_OPTIONS
              value: -XX:MaxRAMPercentage=70
          resources:
            requests:
              cpu: "2"
              memory: 2Gi
            limits:
              # Without a CPU limit, the JVM counts all cores of the machine as its own.
              cpu: "2"
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            runAsNonRoot: true
            runAsUser: 1001
