// Compares a design's table of routes with the real amtool, and tests its ready-made rules with the real promtool.

#include "base/text.h"
#include "cluster/design/forms/ready_made_rules.h"
#include "convert/design_deployment.h"
#include "convert/routing_losses.h"
#include "deploy/sources/source.h"
#include "export/target.h"
#include "oracle/processes.h"
#include "support/design_texts.h"
#include "support/registry.h"

#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

namespace halab {

class DesignedRoutesTest : public QObject {
    Q_OBJECT

    using Receivers = std::set<std::string>;
    /// By the rule's name and the target's address, neither of which the edits change.
    using Deliveries = std::map<std::pair<std::string, std::string>, Receivers>;

    QRandomGenerator m_random;
    QTemporaryDir m_folder;

    std::string pick(const std::vector<std::string>& values)
    {
        return values.at(m_random.bounded(quint32(values.size())));
    }

    lab::DesignEdit makeRandomEdit(const lab::ClusterDesign& design, const std::string& serial)
    {
        using enum lab::PartKind;
        const auto any = [&](lab::PartKind kind, const char* exception) {
            auto names = listDesignParts(design, kind);
            std::erase(names, exception);
            return names.empty() ? "" : pick(names);
        };
        const std::string job = any(Targets, "prometheus"), receiver = any(Receiver, "heartbeat"),
                          rule = any(Rule, "Watchdog"), team = pick({"", "team=a", "team=b"}),
                          severity = pick({"critical", "warning"}),
                          mode = pick({"instead", "instead", "as-well", "rest"}),
                          matchers = pick({"team=a", "team!=b", "team=b,severity=" + severity, "severity=" + severity,
                              "job=" + job, "job=~x|" + job}),
                          selector = pick({"up", "up{job=\"" + job + "\"}", "up{team=\"a\"}"}),
                          references = pick({"rename", "keep"});
        const std::string text = pick({"move", "move", "remove",
            "receiver +;name=r" + serial + ";routing=" + mode + ";matchers=" + matchers,
            "receiver +;name=r" + serial + ";routing=instead;matchers=" + matchers,
            "receiver " + receiver + ";routing=" + mode + ";matchers=" + matchers,
            "rule +;name=A" + serial + ";expression=" + selector + " == 0;labels=" + team,
            "rule " + rule + ";severity=" + severity + ";labels=" + team,
            "targets +;name=j" + serial + ";addresses=h" + serial + ".org:1;labels=" + team,
            "targets " + job + ";labels=" + team, "targets " + job + ";name=j" + serial + ";references=" + references});
        if (text == "move")
            return {.verb = lab::DesignEdit::moveRoute, .name = pick({"2", "3"}), .to = pick({"2", "3", "4"})};
        return text == "remove" ? lab::makePartEdit(lab::DesignEdit::removePart, {Receiver, receiver})
                                : test::parseFormEdit(text.c_str());
    }

    /// Writes the export's configuration files to m_folder, and returns their jobs and rules.
    deploy::PrometheusSetup exportDesign(const lab::ClusterDesign& design)
    {
        deploy::PrometheusSetup out;
        const auto exported = exports::exportDeployment(
            convert::makeDesignDeployment(design, "/lab"), *exports::findExportTarget("compose"), {})
                                  .value();
        for (const auto& file : exported.files)
            if (const std::string text = edit::textOf(file.lines); file.path.starts_with("conf/")) {
                test::writeFile(m_folder.filePath(file.path.substr(5).c_str()), text.c_str());
                const auto root = yaml::load(text, {}).value();
                addJobs(root, {}, out);
                addRules(root, {}, out);
            }
        return out;
    }

    Receivers askAmtool(const std::map<std::string, std::string>& labels)
    {
        QStringList arguments{"config", "routes", "test", "--config.file=" + m_folder.filePath("alertmanager.yml")};
        for (const auto& [name, value] : labels)
            arguments << QString::fromStdString(name + "=" + value);
        const auto real = test::run(test::findInstalledProgram("amtool"), arguments);
        const auto names = splitAt((real.code == 0 ? real.out : real.err).trimmed().toStdString(), ',');
        Receivers out(names.begin(), names.end());
        out.erase("unlinked");
        return out;
    }

    /// Derives the alerts from the exported files without the product's prediction, and has amtool route them.
    Deliveries routeExport(const lab::ClusterDesign& design)
    {
        const auto setup = exportDesign(design);
        std::map<std::map<std::string, std::string>, Receivers> answers;
        Deliveries out;
        for (const deploy::AlertRule& rule : setup.alerts)
            for (const deploy::ScrapeJob& job : setup.jobs) {
                auto target = job.staticGroups.front().labels, labels = rule.labels;
                target["job"] = job.name.value;
                const auto selects = [&](const auto& label) {
                    return rule.expression.value == "up == 0" ||
                        rule.expression.value.starts_with("up{" + label.first + "=\"" + label.second + "\"}");
                };
                const bool isAboutPair = rule.name.value == "AlertmanagerAlone" && job.name.value == "prometheus";
                if (!isAboutPair && std::ranges::none_of(target, selects))
                    continue;
                labels.merge(target);
                if (!answers.contains(labels))
                    answers[labels] = askAmtool(labels);
                if (!answers[labels].empty())
                    out[{rule.name.value, job.staticAddresses().front()}] = answers[labels];
            }
        return out;
    }

    static Deliveries::key_type keyOf(const exports::AlertRouting& routing, std::size_t rule, std::size_t alert)
    {
        const auto targets = routing.rules[rule].alerts[alert].targets;
        return {routing.rules[rule].name, targets ? routing.targets[*targets].addresses.front() : ""};
    }

    static bool isCompared(const exports::RoutedRule& rule)
    {
        return rule.isAdded ? rule.name == "AlertmanagerAlone" : rule.name != "Watchdog";
    }

    static Deliveries readTable(const exports::AlertRouting& routing)
    {
        Deliveries out;
        for (std::size_t i = 0; i < routing.rules.size(); ++i)
            for (std::size_t k = 0; isCompared(routing.rules[i]) && k < routing.rules[i].alerts.size(); ++k)
                for (const std::string& receiver : routing.receiversOf(routing.rules[i].alerts[k]))
                    out[keyOf(routing, i, k)].insert(receiver);
        return out;
    }

    static Deliveries readLosses(const exports::AlertRouting& before, const exports::AlertRouting& after)
    {
        Deliveries out;
        for (const auto& loss : convert::findRoutingLosses(before, after))
            for (const auto& [rule, alerts] : loss.alerts)
                for (const std::size_t alert : alerts)
                    if (isCompared(before.rules[rule]))
                        out[keyOf(before, rule, alert)].insert(loss.receiver);
        return out;
    }

    static Deliveries subtract(Deliveries before, Deliveries after)
    {
        for (auto& [key, receivers] : before)
            for (const std::string& receiver : after[key])
                receivers.erase(receiver);
        std::erase_if(before, [](const auto& entry) { return entry.second.empty(); });
        return before;
    }

    static std::string format(const Deliveries& deliveries)
    {
        return joined(deliveries, "\n", [](const auto& entry) {
            return entry.first.first + " " + entry.first.second + ": " + joined(entry.second);
        }) + "\n--\n";
    }

private Q_SLOTS:
    void tableAndWarningsAgreeWithAmtool()
    {
        if (test::findInstalledProgram("amtool").isEmpty())
            QSKIP("amtool is not installed");
        int applied = 0, lossy = 0;
        for (uint seed = 1; seed <= qEnvironmentVariable("HALAB_SEEDS", "3").toUInt(); ++seed) {
            m_random.seed(seed);
            auto design = test::makeCompanyDesign();
            QVERIFY(applyDesignEdit(design, test::parseFormEdit("rule ShopDown;expression=up{job=\"shop\"} == 0")));
            // amtool 0.25 cannot read the URL of a webhook from a file.
            QVERIFY(applyDesignEdit(design, test::parseFormEdit("receiver heartbeat;service=slack")));
            QVERIFY(applyDesignEdit(design, test::parseFormEdit("receiver on-call;service=slack")));
            Deliveries real = routeExport(design);
            for (int step = 0; step < 20; ++step) {
                auto edited = design;
                if (!applyDesignEdit(edited, makeRandomEdit(design, std::to_string(step))))
                    continue;
                const auto before = convert::evaluateRouting(std::exchange(design, edited)),
                           after = convert::evaluateRouting(design);
                const Deliveries former = std::exchange(real, routeExport(design)), lost = subtract(former, real);
                const std::string where = "seed " + std::to_string(seed) + ", step " + std::to_string(step) + "\n";
                QVERIFY2(readTable(after) == real,
                    (where + format(subtract(readTable(after), real)) + format(subtract(real, readTable(after))))
                        .c_str());
                QVERIFY2(readLosses(before, after) == lost,
                    (where + format(readLosses(before, after)) + format(lost)).c_str());
                ++applied;
                lossy += lost.empty() ? 0 : 1;
            }
        }
        qInfo("%d edits, of which %d took alerts from a receiver", applied, lossy);
        QVERIFY(applied >= 30 && lossy >= 10);
    }

    void readyMadeRulesFireOnlyForTheirFault()
    {
        if (test::findInstalledProgram("promtool").isEmpty())
            QSKIP("promtool is not installed");
        lab::ClusterDesign design;
        QByteArray otherAlerts; // The faults of a host have instances of their own.
        for (const lab::ReadyMadeRule& rule : lab::readyMadeRules) {
            QVERIFY(applyDesignEdit(design, test::addPart(lab::PartKind::Rule, {{"preset", rule.name}})));
            if (rule.exporter != "node")
                otherAlerts +=
                    "    - {labels: '{alertname=\"" + QByteArray(rule.name) + "\", instance=\"bad\"}', value: 1}\n";
        }
        test::writeFile(
            m_folder.filePath("rules.yml"), design.nodes.front().files.at("/etc/prometheus/rules.yml").c_str());
        test::writeFile(m_folder.filePath("tests.yml"), R"(rule_files: [rules.yml]
tests:
- interval: 1m
  input_series:
  - {series: 'node_filesystem_avail_bytes{instance="fine", fstype="ext4"}', values: 200x70}
  - {series: 'node_filesystem_size_bytes{instance="fine", fstype="ext4"}', values: 1000x70}
  - {series: 'node_filesystem_avail_bytes{instance="full", fstype="ext4"}', values: 50x70}
  - {series: 'node_filesystem_size_bytes{instance="full", fstype="ext4"}', values: 1000x70}
  - {series: 'node_filesystem_avail_bytes{instance="filling", fstype="ext4"}', values: 260-2x70}
  - {series: 'node_filesystem_size_bytes{instance="filling", fstype="ext4"}', values: 1000x70}
  - {series: 'node_filesystem_avail_bytes{instance="busy", fstype="ext4"}', values: 900-5x70}
  - {series: 'node_filesystem_size_bytes{instance="busy", fstype="ext4"}', values: 1000x70}
  - {series: 'node_filesystem_avail_bytes{instance="image", fstype="iso"}', values: 0x70}
  - {series: 'node_filesystem_size_bytes{instance="image", fstype="iso"}', values: 1000x70}
  - {series: 'node_filesystem_avail_bytes{instance="ram", fstype="tmpfs"}', values: 0x70}
  - {series: 'node_filesystem_size_bytes{instance="ram", fstype="tmpfs"}', values: 1000x70}
  - {series: 'node_filesystem_readonly{instance="image", fstype="iso"}', values: 1x70}
  - {series: 'node_memory_MemAvailable_bytes{instance="low"}', values: 5x70}
  - {series: 'node_memory_MemTotal_bytes{instance="low"}', values: 100x70}
  - {series: 'node_memory_MemAvailable_bytes{instance="peak"}', values: 50x60 5x10}
  - {series: 'node_memory_MemTotal_bytes{instance="peak"}', values: 100x70}
  - {series: 'node_timex_sync_status{instance="fine"}', values: 1x70}
  - {series: 'node_timex_offset_seconds{instance="fine"}', values: 0.01x70}
  - {series: 'node_timex_sync_status{instance="free"}', values: 0x70}
  - {series: 'node_timex_offset_seconds{instance="behind"}', values: -2x70}
  - {series: 'windows_logical_disk_free_bytes{instance="fine"}', values: 50x70}
  - {series: 'windows_logical_disk_free_bytes{instance="bad"}', values: 5x70}
  - {series: 'windows_logical_disk_size_bytes{instance="fine"}', values: 100x70}
  - {series: 'windows_logical_disk_size_bytes{instance="bad"}', values: 100x70}
  - {series: 'windows_cpu_time_total{instance="fine", core="0", mode="idle"}', values: 0+30x70}
  - {series: 'windows_cpu_time_total{instance="bad", core="0", mode="idle"}', values: 0+3x70}
  - {series: 'pg_up{instance="fine"}', values: 1x70}
  - {series: 'pg_up{instance="bad"}', values: 0x70}
  - {series: 'pg_replication_lag_seconds{instance="fine"}', values: 5x70}
  - {series: 'pg_replication_lag_seconds{instance="bad"}', values: 90x70}
  - {series: 'pg_stat_database_deadlocks{instance="fine"}', values: 9x70}
  - {series: 'pg_stat_database_deadlocks{instance="bad"}', values: 0+1x70}
  - {series: 'mysql_up{instance="fine"}', values: 1x70}
  - {series: 'mysql_up{instance="bad"}', values: 0x70}
  - {series: 'mysql_global_status_threads_connected{instance="fine"}', values: 50x70}
  - {series: 'mysql_global_status_threads_connected{instance="bad"}', values: 90x70}
  - {series: 'mysql_global_variables_max_connections{instance="fine"}', values: 100x70}
  - {series: 'mysql_global_variables_max_connections{instance="bad"}', values: 100x70}
  - {series: 'redis_up{instance="fine"}', values: 1x70}
  - {series: 'redis_up{instance="bad"}', values: 0x70}
  - {series: 'redis_memory_used_bytes{instance="fine"}', values: 95x70}
  - {series: 'redis_memory_used_bytes{instance="bad"}', values: 95x70}
  - {series: 'redis_memory_max_bytes{instance="fine"}', values: 0x70}
  - {series: 'redis_memory_max_bytes{instance="bad"}', values: 100x70}
  - {series: 'nginx_up{instance="fine"}', values: 1x70}
  - {series: 'nginx_up{instance="bad"}', values: 0x70}
  - {series: 'nginx_connections_accepted{instance="fine"}', values: 0+60x70}
  - {series: 'nginx_connections_accepted{instance="bad"}', values: 0+60x70}
  - {series: 'nginx_connections_handled{instance="fine"}', values: 0+60x70}
  - {series: 'nginx_connections_handled{instance="bad"}', values: 0+50x70}
  - {series: 'probe_success{instance="fine"}', values: 1x70}
  - {series: 'probe_success{instance="bad"}', values: 0x70}
  - {series: 'probe_duration_seconds{instance="fine"}', values: 0.3x70}
  - {series: 'probe_duration_seconds{instance="bad"}', values: 3x70}
  - {series: 'probe_ssl_earliest_cert_expiry{instance="fine"}', values: 2600000x70}
  - {series: 'probe_ssl_earliest_cert_expiry{instance="bad"}', values: 600000x70}
  - {series: 'container_oom_events_total{instance="fine"}', values: 3x70}
  - {series: 'container_oom_events_total{instance="bad"}', values: 0x65 1x5}
  - {series: 'container_cpu_cfs_throttled_periods_total{instance="fine"}', values: 0+60x70}
  - {series: 'container_cpu_cfs_throttled_periods_total{instance="bad"}', values: 0+400x70}
  - {series: 'container_cpu_cfs_periods_total{instance="fine"}', values: 0+600x70}
  - {series: 'container_cpu_cfs_periods_total{instance="bad"}', values: 0+600x70}
  promql_expr_test:
  - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
    eval_time: 70m
    exp_samples:
    - {labels: '{alertname="DiskAlmostFull", instance="full"}', value: 1}
    - {labels: '{alertname="DiskFullSoon", instance="filling"}', value: 1}
    - {labels: '{alertname="MemoryLow", instance="low"}', value: 1}
    - {labels: '{alertname="ClockNotSynchronized", instance="free"}', value: 1}
    - {labels: '{alertname="ClockNotSynchronized", instance="behind"}', value: 1}
)" + otherAlerts);
        const auto real =
            test::run(test::findInstalledProgram("promtool"), {"test", "rules", m_folder.filePath("tests.yml")});
        QVERIFY2(real.code == 0, (real.out + real.err).constData());
    }
};

} // namespace halab

using halab::DesignedRoutesTest;
HALAB_TEST(DesignedRoutesTest, "designed_routes")
#include "designed_routes_test.moc"
