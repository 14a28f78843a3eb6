// Tests which alerts are named as ones that an empty Prometheus would fire falsely.

#include "base/durations.h"
#include "pairing/history_rules.h"
#include "pairing/pair_inputs.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

namespace {

struct HistoryCase {
    const char* expression;
    const char* range; ///< Empty if the alert must not be named.
    const char* pending = "0s";
};

const std::vector<HistoryCase> historyCases{
    {"increase(backups[26h]) == 0", "1d2h"},
    {"0 == sum by (job) (increase(backups[26h]))", "1d2h"},
    {"absent_over_time(backups[1d])", "1d"},
    {"absent(last_over_time(backups[1d]))", "1d"},
    {"rate(orders[1h]) * 3600 < 10", "1h"},
    {"10 > count_over_time(orders[1h])", "1h"},
    {"up unless up offset 1d", "1d"},
    {"up unless increase(backups[1d]) > 0", "1d"},
    {"changes(backups[2h]) == 0", "2h"},
    {"max_over_time(succeeded[1d]) != 1", "1d"},
    {"max_over_time(rate(orders[5m])[6h:]) < 1", "6h5m"},
    {"rate(orders[5m]) > 3 * rate(orders[1d])", "1d"},
    {"rate(orders[1h]) > 2 * rate(orders[1h] offset 1d)", "1d1h"},
    {"100 - avg(rate(idle[30m])) * 100 > 80", "30m"},
    {"(sum(backups offset 1d) or vector(0)) < 1", "1d"},
    {"(increase(backups[1d]) == bool 0) == 1", "1d"},
    {"abs(load - avg_over_time(load[1d])) > 3 * stddev_over_time(load[1d])", "1d"},
    {"up == 0 or changes(backups[2h]) < 1", "2h"},
    {"backups:daily < 1", "1d"},
    {"backups:total == 0", "1d"},
    {"increase(backups[1h]) == 0", "1h", "30m"},
    {"increase(backups[1h]) == 0", "", "1h"},
    {"rate(errors[1h]) > 5", ""},
    {"increase(errors[1h]) != 0", ""},
    {"(sum(rate(errors[1h])) or vector(0)) > 5", ""},
    {"rate(errors[1h]) / rate(orders[1h]) > 0.05", ""},
    {"1 - sum(rate(good[1h])) / sum(rate(orders[1h])) > 0.05", ""},
    {"rate(errors[1h]) > 0.05 * rate(orders[1h])", ""},
    {"rate(orders[1h]) < 0.5 * rate(orders[1h] offset 1d)", ""},
    {"histogram_quantile(0.9, sum by (le) (rate(waits[1h]))) < 1", ""},
    {"delta(free[1h]) < -5 * 1024", ""},
    {"-delta(free[1h]) > 5", ""},
    {"min_over_time(up[1h]) == 0", ""},
    {"avg_over_time(up[1d]) < 0.99", ""},
    {"predict_linear(free[6h], 86400) < 0", ""},
    {"up offset 1d unless up", ""},
    {"load != load offset 1h", ""},
    {"absent(up)", ""},
    {"backups:daily > 3", ""},
    {"loop == 0", ""},
    {"increase(", ""},
};

} // namespace

class HistoryRulesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void namesOnlyAlertsThatFireFalsely()
    {
        for (const HistoryCase& row : historyCases) {
            const std::string rules = "groups:\n- name: quay\n  rules:\n"
                                      "  - {record: 'backups:daily', expr: 'increase(backups[1d])'}\n"
                                      "  - {record: 'backups:total', expr: 'sum(backups:daily)'}\n"
                                      "  - {record: loop, expr: loop + 1}\n"
                                      "  - {alert: Tested, for: " +
                std::string(row.pending) + ", expr: '" + row.expression + "'}\n";
            const auto input = deploy::readDeployment(readPairInput("compose", {{"+conf/rules.yml", rules}}));
            const auto found = pairing::findRulesThatNeedHistory(
                *input.deployment.serversOfKind(deploy::ServerKind::Prometheus).at(0));
            const std::string range = found.empty() ? "" : formatDuration(found.begin()->second);
            QVERIFY2(range == row.range, (row.expression + (" gives " + range)).c_str());
        }
    }
};

HALAB_TEST(HistoryRulesTest, "history_rules")
#include "history_rules_test.moc"
