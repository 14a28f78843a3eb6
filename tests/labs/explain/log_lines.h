#pragma once

// Sample Alertmanager log lines with their expected summaries, for lines_test.cpp. They are in a header because moc
// misparses raw strings.

namespace halab::test {

/// Calls `addRow` with the name, log line and expected summary of each case.
template <class Row> void forEachLogLineCase(Row addRow)
{
    addRow("arrival, 0.25",
        R"(ts=2026-12-20T01:02:39.611Z caller=dispatch.go:163 level=debug component=dispatcher msg="Received alert" alert=InstanceDown[a79d30d][active])",
        "came InstanceDown a79d30d");
    addRow("arrival, 0.28 in JSON",
        R"({"time":"2026-12-20T01:05:21.463879145Z","level":"DEBUG","msg":"Received alert","alert":{"labels":{"alertname":"InstanceDown","instance":"i1","job":"app"},"endsAt":"2026-12-20T01:10:21Z","UpdatedAt":"2026-12-20T01:05:21Z","Timeout":true}})",
        "came InstanceDown a79d30d");
    addRow("flush, 0.25",
        R"(ts=2026-12-20T01:02:41.612Z level=debug aggrGroup="{}:{job=\"app\"}" msg=flushing alerts="[A b[a79d30d][active] C[0123456][resolved]]")",
        "flushed 2 {}:{job=\"app\"} A b a79d30d C 0123456 resolved");
    addRow("flush, 0.33",
        R"(time=2026-12-20T01:04:49.662Z level=DEBUG msg=flushing component=dispatcher aggrGroup="{}:{job=\"app\"}" numAlerts=3 alerts="InstanceDown: 3")",
        "flushed 3 {}:{job=\"app\"} InstanceDown");
    addRow("message, 0.25",
        "ts=2026-12-20T01:02:45.617Z level=debug receiver=team integration=webhook[0] msg=\"Notify success\" "
        "attempts=1",
        "sent 1 team webhook[0]");
    addRow("message, 0.28 in JSON",
        R"({"time":"2026-12-20T01:05:27.468075877Z","level":"DEBUG","msg":"Notify success","receiver":"team","integration":"webhook[0]","aggrGroup":"{}:{job=\"app\"}","attempts":1,"duration":4003287841})",
        "sent 1 {}:{job=\"app\"} team webhook[0] 4003ms");
    addRow("message, 0.33",
        "time=2026-12-20T01:04:53.668Z level=DEBUG msg=\"Notify success\" receiver=team integration=webhook[0] "
        "attempts=1 duration=4.004844103s",
        "sent 1 team webhook[0] 4004ms");
    addRow("entry, 0.25",
        R"(ts=2026-12-20T01:02:45.779Z level=debug msg="gossiping new entry" entry="entry:<group_key:\"{}:{job=\\\"app\\\"}\" receiver:<group_name:\"team\" integration:\"webhook\" idx:2 > timestamp:<seconds:1797728565 nanos:617613583 > firing_alerts:17276406486253991185 > expires_at:<seconds:1797735765 nanos:617613583 > ")",
        "entry {}:{job=\"app\"} team webhook[2] 1 firing, for 7200 s");
    addRow("entry, 0.33",
        R"(time=2026-12-20T01:04:53.811Z level=DEBUG msg="gossiping new entry" entry="entry:{group_key:\"{}:{job=\\\"\\303\\244\\\"}\"  receiver:{group_name:\"team\" integration:\"webhook\"} timestamp:{seconds:1797728693 nanos:668079015} resolved_alerts:17276406486253991185} expires_at:{seconds:1797735893 nanos:668079015}")",
        "entry {}:{job=\"ä\"} team webhook[0] 0 firing, for 7200 s");
    addRow("entry, 0.28 in JSON",
        R"({"time":"2026-12-20T01:05:28.293860809Z","level":"DEBUG","msg":"gossiping new entry","entry":{"entry":{"group_key":"e306e2pvYj0iYXBwIn0=","receiver":{"group_name":"team","integration":"webhook"},"timestamp":"2026-12-20T01:05:28.288650674Z","firing_alerts":[17276406486253991185]},"expires_at":"2026-12-20T03:05:28.288650674Z"}})",
        "entry {}:{job=\"app\"} team webhook[0] 1 firing, for 7200 s");
    addRow("member, 0.25 in JSON", R"({"node":"01MA","received":"NotifyJoin","ts":"2026-12-20T01:08:14.118Z"})",
        "seen 01MA");
    addRow("member that left, 0.28 in JSON",
        R"({"time":"2026-12-20T01:05:35.837704662Z","msg":"peer left","peer":{"Name":"01MA","Port":19094}})",
        "gone 01MA");
    addRow("a suspicion",
        R"(ts=2026-12-20T01:08:14.118Z memberlist="2026/12/20 01:08:14 [INFO] memberlist: Suspect 01MA has failed, no acks received\n")",
        "suspected 01MA");
    addRow("UDP is blocked, 0.28",
        "time=2026-12-20T22:20:06.798Z level=DEBUG msg=\"[WARN] memberlist: Was able to connect to 01MA over TCP but "
        "UDP "
        "probes failed, network may be misconfigured\" component=cluster",
        "no udp 01MA");
    addRow("UDP is blocked, 0.25",
        R"(ts=2026-12-20T01:08:14.118Z memberlist="2026/12/20 01:08:14 [WARN] memberlist: Was able to connect to 01MA but other probes failed, network may be misconfigured\n")",
        "no udp 01MA");
    addRow("muted, 0.33",
        "time=2026-12-20T01:07:47.339Z msg=\"Notifications will not be sent for muted alerts\" "
        "alerts=[A[7fada70][active]] reason=silence",
        "silent A 7fada70 (a silence)");
    addRow("given up",
        R"(ts=2026-12-20T01:07:33.956Z level=error msg="Notify for alerts failed" num_alerts=1 err="a/b/webhook[0]: notify retry canceled after 2 attempts: no")",
        "gave up 1 a/b webhook[0] (a/b/webhook[0]: notify retry canceled after 2 attempts: no)");
    addRow("given up, 0.33",
        R"(time=2026-12-20T01:07:33.956Z level=ERROR msg="Notify for alerts failed" aggrGroup="{}:{}" num_alerts=1 err="a/webhook[0]: notify retry canceled after 2 attempts: no")",
        "gave up 2 {}:{} a webhook[0] (a/webhook[0]: notify retry canceled after 2 attempts: no)");
    addRow("docker compose", "alertmanager-1  | ts=2026-12-20T01:02:31.129Z msg=\"Starting Alertmanager\"",
        "started by alertmanager-1");
    addRow("kubectl", "[pod/am-0/alertmanager] ts=2026-12-20T01:02:31.129Z msg=\"Starting Alertmanager\"",
        "started by am-0");
    addRow("journalctl",
        "Dec 20 01:02:31 mon1 prometheus-alertmanager[12]: ts=2026-12-20T01:02:31.129Z msg=\"Starting Alertmanager\"",
        "started by mon1");
    addRow("stern, all namespaces", "mon am-0 alertmanager ts=2026-12-20T01:02:31.129Z msg=\"Starting Alertmanager\"",
        "started by am-0 in mon");
    addRow("kail", "mon/am-0[alertmanager]: ts=2026-12-20T01:02:31.129Z msg=\"Starting Alertmanager\"",
        "started by am-0 in mon");
    addRow("grep", "logs/am-1.log:12:ts=2026-12-20T01:02:31.129Z msg=\"Starting Alertmanager\"", "started by am-1");
    addRow("the files of a node of Kubernetes",
        "2026-12-20T01:02:31.13Z stderr F ts=2026-12-20T01:02:31.129Z msg=\"Starting Alertmanager\"", "started");
    addRow("an older Alertmanager",
        "level=info ts=2019-12-20T01:02:31.129Z caller=main.go msg=\"Starting Alertmanager\"", "started");
    addRow("after a crash", "\x1e ts=2026-12-20T01:02:31.129Z msg=\"Starting Alertmanager\"\r", "started");
    addRow("fields of a collector",
        R"({"ts":"2026-12-20T01:02:31.129Z","msg":"Starting Alertmanager","kubernetes":{"pod_name":"am-0","namespace_name":"mon"}})",
        "started by am-0 in mon");
    addRow("a file of docker's",
        R"({"log":"ts=2026-12-20T01:02:31.129Z msg=\"Starting Alertmanager\"\n","stream":"stderr"})", "started");
    addRow("another line", "ts=2026-12-20T01:02:31.129Z msg=\"Listening on\"", "");
    addRow("a cut line", "ts=2026-12-20T01:02:31.129Z msg=\"Starting Alertm", "no line");
    addRow("no time", "msg=\"Starting Alertmanager\"", "no line");
    addRow("something else", "hello", "no line");
}

} // namespace halab::test
