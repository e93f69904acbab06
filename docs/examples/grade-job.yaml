# Grades the folder submissions in four parts, as a job of Kubernetes. See docs/teachers/scaling.md.
#
# - Write the name of your pushed image into the field "image".
# - The volume "class" contains submissions/, and receives the results.
# - The secret "raft-labs" has the salt.
#
# Exit code 3 means that some uploads could not be read. A retry would not help, so the script treats it as success.
apiVersion: batch/v1
kind: Job
metadata:
  name: raft-labs
spec:
  completionMode: Indexed
  completions: 4
  parallelism: 4
  backoffLimitPerIndex: 2
  activeDeadlineSeconds: 7200
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext: { runAsNonRoot: true, fsGroup: 1000 }
      containers:
        - name: grade
          image: raft-lab-kit:latest
          command: [bash, -c]
          args:
            - |
              part=$((JOB_COMPLETION_INDEX + 1))
              raft-lab class grade /class/submissions --shard "$part/4" --out "/class/results-$part" --jobs 2 --salt "$SALT" --resume || [ $? -eq 3 ]
          env:
            - name: SALT
              valueFrom:
                secretKeyRef: { name: raft-labs, key: salt }
          resources:
            requests: { cpu: "2", memory: 2Gi }
            limits: { cpu: "2", memory: 4Gi }
          volumeMounts:
            - { name: class, mountPath: /class }
      volumes:
        - name: class
          persistentVolumeClaim: { claimName: class }
