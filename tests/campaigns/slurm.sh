#!/bin/sh
# slurm.sh RAFTSIM - a campaign runs as an array of eight jobs on a real Slurm, which the test starts on the loopback interface
# with its own directories. One job is killed and requeued. The merged result must equal that of one campaign.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq slurmctld slurmd sbatch scancel scontrol sinfo

controller='' daemon=''
# shellcheck disable=SC2317 # lib.sh calls it.
cleanup() {
    [ -z "$controller" ] || timeout 10 scancel --user="$(id -un)" 2>/dev/null
    for server in $daemon $controller; do kill "$server" 2>/dev/null; done
    wait
    tail -n 20 ./*.log
}

port=$((20000 + $$ % 20000))
export SLURM_CONF="$work/slurm.conf"
cat >slurm.conf <<EOF
ClusterName=raftsim
SlurmctldHost=$(hostname -s)(127.0.0.1)
SlurmctldPort=$port
SlurmdPort=$((port + 1))
CommunicationParameters=NoInAddrAny,NoCtldInAddrAny
SlurmUser=$(id -un)
SlurmdUser=$(id -un)
AuthType=auth/none
CredType=cred/none
StateSaveLocation=$work/state
SlurmdSpoolDir=$work/spool
SlurmctldPidFile=$work/controller.pid
SlurmdPidFile=$work/daemon.pid
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
MpiDefault=none
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SchedulerParameters=batch_sched_delay=0,sched_interval=1
SlurmdParameters=config_overrides
ReturnToService=2
KillWait=2
NodeName=$(hostname -s) NodeAddr=127.0.0.1 CPUs=8 State=UNKNOWN
PartitionName=main Nodes=ALL Default=YES State=UP
EOF
mkdir state spool
slurmctld -D -f slurm.conf >controller.log 2>&1 &
controller=$!
slurmd -D -f slurm.conf >daemon.log 2>&1 &
daemon=$!
# shellcheck disable=SC2317 # wait_for calls it.
is_idle() { sinfo -h -o %T 2>/dev/null | grep -q idle; }
wait_for is_idle

# On its first start, job 3 stops before it finishes. Results are appended, as some sites configure it.
cat >campaign.sh <<EOF
#!/bin/sh
#SBATCH --array=1-8 --requeue --output=part-%a.log --open-mode=append
set -- "$raftsim" run --shard auto --seeds 1..400 --node mutant:E08 --keep-going --no-shrink --format json
if [ "\$SLURM_ARRAY_TASK_ID" = 3 ] && [ -z "\${SLURM_RESTART_COUNT:-}" ]; then
    "\$@" >>part-3.json &
    kill -STOP \$!
    touch held-up
    wait
fi
"\$@" >>part-\$SLURM_ARRAY_TASK_ID.json
touch done-\$SLURM_ARRAY_TASK_ID
EOF
job=$(sbatch --parsable campaign.sh) || { fail "sbatch"; finish; }
wait_for test -e held-up
command_exits 0 scontrol requeue "${job}_3"

# slurmd refuses to start a job again within the second in which it was killed, and a requeued job waits unless it is released.
killed=$(date +%s)
# shellcheck disable=SC2317 # wait_for calls it.
all_done() {
    [ "$(date +%s)" -lt $((killed + 3)) ] || scontrol update jobid="${job}_3" starttime=now >/dev/null 2>&1
    [ "$(find . -name 'done-*' | wc -l)" -eq 8 ]
}
wait_for all_done

totals='summary | {runs, seed_first, seed_last, steps, events, findings, failures, digest, options}'
exits 1 run --seeds 1..400 --node mutant:E08 --keep-going --no-shrink --format json
expected=$(query "$totals")
exits 1 merge part-*.json --format json
equal "$(query "$totals")" "$expected" "the merged summary"
finish
