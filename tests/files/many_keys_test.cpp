// Tests that the memory allocated while parsing a file grows linearly with the number of keys. This reveals any
// structure that is rebuilt for each key. Allocated bytes are measured instead of time, because they do not depend on
// machine load.

#include "alertmanager/config/config.h"
#include "base/yaml.h"
#include "host/web/config.h"
#include "prometheus/config/config.h"
#include "prometheus/config/rule_file.h"
#include "prometheus/ruletest/test_file.h"
#include "support/registry.h"

#include <atomic>
#include <cstdlib>
#include <new>

namespace many_keys {

std::atomic<std::size_t> allocatedBytes{0};

} // namespace many_keys

void* operator new(std::size_t size)
{
    many_keys::allocatedBytes += size;
    if (void* memory = std::malloc(size == 0 ? 1 : size))
        return memory;
    throw std::bad_alloc();
}
void operator delete(void* memory) noexcept { std::free(memory); }
void operator delete(void* memory, std::size_t) noexcept { std::free(memory); }

class ManyKeysTest : public QObject {
    Q_OBJECT

    /// Returns whether `text` is a valid file of the given kind.
    static bool parsesSuccessfully(const QString& kind, const std::string& text)
    {
        using namespace halab;
        if (kind == "prometheus.yml")
            return prometheus::readConfig(text, "p.yml", prometheus::defaultRelease()).has_value();
        if (kind == "alertmanager.yml")
            return alertmanager::loadConfig("receivers: [{name: r}]\n" + text, "a.yml", alertmanager::defaultRelease())
                .has_value();
        if (kind == "rules")
            return prometheus::readRuleFile(text, "r.yml", prometheus::defaultRelease(), promql::Semantics::v2_42)
                .has_value();
        if (kind == "rule tests")
            return prometheus::readRuleTestFile(text, "t.yml", prometheus::defaultRelease()).has_value();
        if (kind == "web.yml")
            return web::parseConfig(text, "w.yml").has_value();
        return yaml::load(text, "lab.yaml").has_value();
    }

private Q_SLOTS:
    void allocationsGrowLinearly_data()
    {
        QTest::addColumn<QString>("kind");
        QTest::addColumn<bool>("isValid");
        QTest::addColumn<QString>("prefix");
        /// The text that is repeated many times after `prefix` to build a large file. Each # is replaced by a counter.
        QTest::addColumn<QString>("repeatedText");
        const auto addRow = [](const char* name, const char* kind, const char* prefix, const char* repeatedText,
                                bool isValid = true) {
            QTest::newRow(name) << QString(kind) << isValid << QString(prefix) << QString(repeatedText);
        };
        addRow("external labels", "prometheus.yml", "global:\n  external_labels:\n", "    l#: v\n");
        addRow("a target's labels", "prometheus.yml",
            "scrape_configs:\n- job_name: j\n  static_configs:\n  - labels:\n", "      l#: v\n");
        addRow("parameters", "prometheus.yml", "scrape_configs:\n- job_name: j\n  params:\n", "    l#: [v]\n");
        addRow("jobs", "prometheus.yml", "scrape_configs:\n", "- job_name: j#\n");
        addRow("unknown keys", "prometheus.yml", "", "l#: v\n", false);
        addRow("one key again and again", "prometheus.yml", "", "global: {}\n", false);
        addRow("match", "alertmanager.yml", "route:\n  receiver: r\n  routes:\n  - match:\n", "      l#: v\n");
        addRow("labels to group by", "alertmanager.yml", "route:\n  receiver: r\n  group_by:\n", "  - l#\n");
        addRow("routes", "alertmanager.yml", "route:\n  receiver: r\n  routes:\n", "  - match: {a: b#}\n");
        addRow("merged maps", "alertmanager.yml",
            "route:\n  receiver: r\n  routes:\n  - &a {receiver: r, match: {a: b}}\n",
            "  - <<: *a\n    continue: true\n");
        addRow("merged into one", "alertmanager.yml", "route:\n  receiver: r\n  routes:\n  - match:\n",
            "      <<: {l#: v}\n");
        addRow("time intervals", "alertmanager.yml", "route: {receiver: r}\ntime_intervals:\n", "- name: i#\n");
        addRow("labels of a rule", "rules", "groups:\n- name: g\n  rules:\n  - alert: A\n    expr: up\n    labels:\n",
            "      l#: v\n");
        addRow("groups of rules", "rules", "groups:\n", "- name: g#\n");
        addRow("expected labels", "rule tests", "tests:\n- alert_rule_test:\n  - exp_alerts:\n    - exp_labels:\n",
            "        l#: v\n");
        addRow("users", "web.yml", "basic_auth_users:\n", "  u#: h\n");
        addRow("anchors", "lab.yaml", "", "a#: &a# [x]\nb#: *a#\n");
        addRow("merge keys", "lab.yaml", "a: &a {x: y}\n", "b#:\n  <<: *a\n");
    }

    void allocationsGrowLinearly()
    {
        QFETCH(QString, kind);
        QFETCH(bool, isValid);
        QFETCH(QString, prefix);
        QFETCH(QString, repeatedText);
        bool isAsExpected = true;
        const auto measureAllocations = [&](int count) {
            QString text = prefix;
            for (int i = 0; i < count; ++i)
                text += QString(repeatedText).replace('#', QString::number(100'000 + i));
            const auto bytes = text.toStdString();
            const auto start = many_keys::allocatedBytes.load();
            isAsExpected = parsesSuccessfully(kind, bytes) == isValid && isAsExpected;
            return static_cast<double>(many_keys::allocatedBytes.load() - start);
        };
        measureAllocations(10); // warms up one-time allocations
        const double small = measureAllocations(1000), large = measureAllocations(4000);
        QVERIFY(isAsExpected);
        QVERIFY2(large < 5 * small,
            ("four times the keys cost " + std::to_string(large / small) + " times as much").c_str());
    }
};

HALAB_TEST(ManyKeysTest, "many_keys")
#include "many_keys_test.moc"
