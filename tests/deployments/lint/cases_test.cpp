// Runs the linter on the exports in examples/, both unmodified and with one planted mistake at a time.

#include "lint/linter.h"
#include "support/examples.h"
#include "support/registry.h"

#include <QtTest>

using namespace halab;
namespace examples = halab::test::examples;

class CasesTest : public QObject {
    Q_OBJECT

    /// The parsed linter_cases.yaml.
    yaml::Node m_cases;

    /// Lints `files`. Returns the sorted, unique names of the triggered rules, and the text of the findings. Ignores
    /// the rule down-without-alert, because the examples have no self-monitoring alert. rule_cases.h covers that rule.
    static std::pair<QStringList, QString> lint(const examples::ExampleFiles& files)
    {
        std::pair<QStringList, QString> out;
        for (const auto& finding : lint::checkDeployment(deploy::readDeployment(files))) {
            if (finding.rule == "down-without-alert")
                continue;
            out.first << QString::fromStdString(finding.rule);
            out.second += QString::fromStdString("\n  " + finding.location.file + ":" +
                std::to_string(finding.location.line) + ": " + finding.message + " [" + finding.rule + "]");
        }
        out.first.removeDuplicates();
        out.first.sort();
        return out;
    }

    /// Returns the rules that the unmodified example of `target` is expected to trigger.
    QStringList baselineRules(const std::string& target) const
    {
        QStringList out;
        for (const auto& rule : m_cases.find("clean")->find(target)->items)
            out << QString::fromStdString(rule.scalar);
        return out;
    }

private Q_SLOTS:
    void initTestCase()
    {
        QFile file(qEnvironmentVariable("HALAB_SOURCE_DIR", ".") + "/tests/deployments/lint/linter_cases.yaml");
        QVERIFY2(file.open(QIODevice::ReadOnly), qPrintable(file.fileName()));
        auto cases = yaml::load(file.readAll().toStdString(), "linter_cases.yaml");
        QVERIFY(cases.has_value());
        m_cases = std::move(*cases);
    }

    void unmodifiedExampleMatchesBaseline_data()
    {
        QTest::addColumn<QString>("target");
        for (const char* target :
            {"docker", "compose", "compose-two-machines", "debian", "kubernetes", "operator", "helm"})
            QTest::newRow(target) << target;
    }
    void unmodifiedExampleMatchesBaseline()
    {
        QFETCH(const QString, target);
        const auto [rules, messages] = lint(examples::filesForTarget(target.toStdString()));
        auto expected = baselineRules(target.toStdString());
        expected.sort();
        QVERIFY2(rules == expected, qPrintable("expected " + expected.join(' ') + ", and it said:" + messages));
    }

    void detectsPlantedMistake_data()
    {
        QTest::addColumn<int>("number");
        const auto* cases = m_cases.find("cases");
        for (int i = 0; cases != nullptr && i < static_cast<int>(cases->items.size()); ++i) {
            const auto& testCase = cases->items[static_cast<std::size_t>(i)];
            QTest::newRow((testCase.find("expect")->scalar + " in " + testCase.find("in")->scalar).c_str()) << i;
        }
    }
    void detectsPlantedMistake()
    {
        QFETCH(const int, number);
        const auto& testCase = m_cases.find("cases")->items[static_cast<std::size_t>(number)];
        const std::string target = testCase.find("in")->scalar;
        auto files = examples::filesForTarget(target);
        for (const auto& edit : testCase.find("edits")->items) {
            auto& text = files[edit.find("file")->scalar];
            const std::string& before = edit.find("find")->scalar;
            QVERIFY2(text.contains(before), before.c_str());
            const std::string& after = edit.find("with")->scalar;
            for (auto at = text.find(before); at != std::string::npos; at = text.find(before, at + after.size()))
                text.replace(at, before.size(), after);
        }
        const auto [rules, messages] = lint(files);
        auto expected = baselineRules(target) << QString::fromStdString(testCase.find("expect")->scalar).split(' ');
        expected.removeDuplicates();
        expected.sort();
        QVERIFY2(rules == expected, qPrintable("expected " + expected.join(' ') + ", and it said:" + messages));
    }

    void suggestedRepairRemovesFinding_data()
    {
        QTest::addColumn<QStringList>("change"); ///< file, text to find, replacement
        QTest::addColumn<QString>("rule");
        const auto row = [](const char* name, const QStringList& change, const char* rule) {
            QTest::newRow(name) << change << rule;
        };
        row("a block list", {"conf/prometheus.yml", "      - alertmanager-2:9093\n", ""}, "alertmanager-not-told");
        row("a flow list",
            {"conf/prometheus.yml", "    - targets:\n      - alertmanager-1:9093\n      - alertmanager-2:9093\n",
                "    - targets: ['alertmanager-1:9093']\n"},
            "alertmanager-not-told");
        row("a value", {"conf/prometheus.yml", "      - alertmanager-2:9093\n", "      - alertmanager-2:9094\n"},
            "gossip-port-as-target");
        row("a member of a map", {"conf/prometheus.yml", "  alert_relabel_configs:", "  alert_relabel_config:"},
            "replica-label-in-alerts");
        row("a flag",
            {"compose.yaml", "    - --web.external-url=http://127.0.0.1:9094\n", "    - --cluster.listen-address=\n"},
            "cluster-switched-off");
    }
    void suggestedRepairRemovesFinding()
    {
        QFETCH(const QStringList, change);
        QFETCH(const QString, rule);
        auto files = examples::filesForTarget("compose");
        auto& text = files[change[0].toStdString()];
        const auto before = change[1].toStdString();
        QVERIFY(text.contains(before));
        text.replace(text.find(before), before.size(), change[2].toStdString());

        const auto findings = lint::checkDeployment(deploy::readDeployment(files));
        const auto found = std::ranges::find(findings, rule.toStdString(), &lint::CheckFinding::rule);
        QVERIFY(found != findings.end() && found->repair);
        const auto& repair = *found->repair;
        auto& repairedText = files[repair.location.file];
        std::size_t at = 0;
        for (int line = 1; line < repair.location.line; ++line)
            at = repairedText.find('\n', at) + 1;
        at += static_cast<std::size_t>(repair.location.column) - 1;
        QCOMPARE(repairedText.substr(at, repair.before.size()), repair.before);
        repairedText.replace(at, repair.before.size(), repair.after);
        const auto [remaining, messages] = lint(files);
        QVERIFY2(!remaining.contains(rule), qPrintable(messages));
    }
};

HALAB_TEST(CasesTest, "cases")

#include "cases_test.moc"
